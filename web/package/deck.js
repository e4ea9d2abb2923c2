// @ts-check
// What the reveal.js plugin and the Slidev addon share. This runs in the browser.

/**
 * What they use of `<orrery-cluster>`. These members are missing until its script has loaded.
 * @typedef {object} Stages
 * @property {readonly string[]} [stageNames]
 * @property {string} [currentStage]
 * @property {(stage: string, options: {play: boolean}) => void} [go]
 */

/** @typedef {HTMLElement & Stages} Figure */

/**
 * Returns the stages that the slides step through. A figure with a `stage` attribute stays at that stage.
 * @param {Figure} figure
 */
export const stagesOf = (figure) => (figure.hasAttribute("stage") ? [] : (figure.stageNames ?? []));

/**
 * Returns how many presses lead from a figure's first stage to its last.
 * @param {Figure} figure
 */
export const pressCount = (figure) => Math.max(stagesOf(figure).length - 1, 0);

/**
 * Returns how many presses lead to the stage that a figure shows. A stage before its first counts as the first.
 * @param {Figure} figure
 */
export const pressesSoFar = (figure) => Math.max(stagesOf(figure).indexOf(figure.currentStage ?? ""), 0);

/**
 * Starts a scene, and takes it to the stage that this many presses lead to. The next stage plays, and any other opens at its end.
 * @param {Figure} figure
 * @param {number} presses
 */
export function showStage(figure, presses) {
  const isScene = figure.hasAttribute("scene") || figure.getAttribute("src")?.includes("scene/");
  if (isScene) figure.toggleAttribute("live", true);

  const stages = stagesOf(figure);
  const stage = stages[Math.min(Math.max(presses, 0), stages.length - 1)];
  if (!stage || stage === figure.currentStage) return;
  figure.go?.(stage, { play: stages.indexOf(stage) === pressesSoFar(figure) + 1 });
}

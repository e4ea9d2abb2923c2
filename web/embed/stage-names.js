// @ts-check
// Lists the stages that a deck steps through.

/**
 * Returns the names of a scene's stages, such as `2/1`, from the one that its address opens to the last.
 * @param {number[]} counts The number of stages of each step.
 * @param {string} address The scene's address. Like the simulator, this takes the nearest stage for one that doesn't exist.
 */
export function stageNames(counts, address) {
  const names = counts.flatMap((count, step) => Array.from({ length: count }, (_, stage) => `${step + 1}/${stage + 1}`));

  const [, wantedStep = "1", wantedStage = "1"] = /^#scene\/[^/]+\/([1-9]\d*)(?:\/([1-9]\d*))?/.exec(address) ?? [];
  const step = Math.min(Number(wantedStep), counts.length);
  const stage = Math.min(Number(wantedStage), counts[step - 1]);
  return names.slice(names.indexOf(`${step}/${stage}`));
}

/**
 * Parses the `stages` attribute, such as `3 1 2`. An invalid one has no steps, so the figure waits for the scene's own counts.
 * @param {string | null} attribute
 */
export function parseStageCounts(attribute) {
  const words = (attribute ?? "").trim().split(/\s+/);
  return words.every((word) => /^[1-9]\d{0,2}$/.test(word)) ? words.map(Number) : [];
}

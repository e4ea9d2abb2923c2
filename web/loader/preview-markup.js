// @ts-check
// The markup around a scene's still and a lesson's text. It has the classes and IDs of the live page, whose style sheet then puts
// everything where the live page will. It's in English, because no preview is shown in another language.

/** @typedef {import("./scene-preview.js").SceneStills} SceneStills */

/** The place of the download's progress. */
const PROGRESS = '<slot name="progress"></slot>';
/** The windows in which a lesson shows one pane at a time. */
const PHONE = "(max-width: 767px), (max-height: 499px)";
const ICONS = { back: "M14 7l-5 5 5 5", next: "M10 7l5 5-5 5", grid: "M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z", right: "M5 13l5 5L19 7", wrong: "M6 6l12 12M18 6L6 18" };

/** @param {string} text */
export function escaped(text) {
  return text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** @param {string} path */
function icon(path) {
  return `<svg class="glyph" viewBox="0 0 24 24" width="16" height="16" aria-hidden="true"><path d="${path}"/></svg>`;
}

/**
 * Returns the empty frame of Present mode, or of the compact player in an article.
 * @param {boolean} isEmbedded
 */
export function sceneFrame(isEmbedded) {
  const sentence = '<p id="told" role="status"></p>';
  const command = '<section class="present-command in-scene"><p class="next-warning" role="status"></p><div class="present-line"><div></div></div></section>';
  const steps = `<button id="last-hop" class="key" aria-label="Back">${icon(ICONS.back)}</button>
    <div class="present-steps" role="group" aria-label="Steps"></div>
    <button id="next-hop" class="key forward" aria-label="Next">${icon(ICONS.next)}</button>`;

  if (isEmbedded) {
    return `<main class="scene-stage"><header><h1 class="unseen"></h1>${sentence}<div class="scene-controls"></div></header>
      <div class="preview-picture"></div>${command}<section class="present-bar">${steps}${PROGRESS}</section></main>`;
  }
  return `<div class="app present"><header class="present-heading"><div><h1 class="present-title"></h1>${sentence}</div>
    <span class="audience"></span><a class="scene-chapter">Read the chapter</a></header>
    <main class="preview-picture"></main>${command}<section class="present-bar" aria-label="Controls">
    <button id="overview" class="key" disabled>${icon(ICONS.grid)}<span></span></button>${steps}${PROGRESS}</section></div>`;
}

/**
 * @param {SceneStills["steps"]} steps
 * @param {number} current
 */
export function stepButtons(steps, current) {
  const buttons = steps.map(({ name, failure }, index) => {
    const classes = `${index < current ? "done" : ""} ${failure ? "failure" : ""}`;
    return `<button id="step-${index}" class="${classes}" data-step="${index}" ${index === current ? 'aria-current="step"' : ""}>
      <span>${escaped(name)}</span></button>`;
  });
  return buttons.join("");
}

/**
 * @param {SceneStills["choices"]} choices
 * @param {number | undefined} picked
 * @param {boolean} isAnswered
 */
export function choiceButtons(choices, picked, isAnswered) {
  const buttons = choices.map(({ text, right }, index) => {
    const verdict = right ? "right" : "wrong";
    const hasVerdict = isAnswered && (right || index === picked);
    const mark = `${icon(ICONS[verdict])}<span class="unseen">${right ? "Correct" : "Incorrect"}</span>`;
    return `<button id="choice-${index}" class="${hasVerdict ? `is-${verdict}` : ""}" data-choice="${index}" aria-pressed="${index === picked}">
      <b>${"ABCDEFGH"[index]}</b><span>${escaped(text)}</span>${hasVerdict ? mark : ""}</button>`;
  });

  const style = `--choices: ${choices.length}; --characters: ${choices.map(({ text }) => text).join("").length}`;
  return `<div class="scene-choices" role="group" aria-label="Possible answers" style="${style}">${buttons.join("")}</div>`;
}

/**
 * Returns the lesson screen with the text of one step.
 * @param {import("./lesson-preview.js").LessonText} lesson
 * @param {number} step
 */
export function lessonFrame({ title, count, steps }, step) {
  const position = count > 1 ? `<b>Step ${step + 1} of ${count}</b>` : "";
  // An incident's title is the user's complaint.
  const complaint = count === 1 && !steps[step].startsWith("<h") ? `<p class="complaint">${escaped(title)}</p>` : "";
  const layout = matchMedia(PHONE).matches ? "single-pane" : "beside-text watch";
  return `<div class="app"><header class="header"><h1>${escaped(title)}</h1></header>
    <main class="desk learning ${layout}" data-tab="text"><section class="lesson"><div class="head">${position}</div>
    <div class="body prose" tabindex="0" role="region" aria-label="Step">${complaint}${steps[step]}</div></section></main>
    <footer class="present-bar">${PROGRESS}</footer></div>`;
}

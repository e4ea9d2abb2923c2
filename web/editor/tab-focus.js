// @ts-check
// Keeps the editor from trapping the keyboard. Tab indents while the user is editing, and moves focus otherwise.
import { make } from "./dom.js";

/**
 * Makes Tab move focus from when the editor is entered, or Escape is pressed, until the next other key or click.
 * CodeMirror's own rule lasts only two seconds, and doesn't apply if Escape also closed a popup.
 * @param {import("@codemirror/view").EditorView} view
 */
export function releaseTab(view) {
  const { contentDOM } = view;
  view.setTabFocusMode(true);
  contentDOM.addEventListener("blur", () => view.setTabFocusMode(true));
  contentDOM.addEventListener("pointerdown", () => view.setTabFocusMode(false));
  /** @param {KeyboardEvent} event */
  const onKey = ({ key }) => {
    if (key !== "Tab" && key !== "Shift") view.setTabFocusMode(key === "Escape");
  };
  view.dom.addEventListener("keydown", onKey, { capture: true });
}

/**
 * Shows how to leave the editor, until the user types something else. That happens at the first Tab
 * that it keeps after it got the focus, and whenever it keeps two in a row.
 * @param {import("@codemirror/view").EditorView} view
 * @param {() => string} text
 */
export function explainTab(view, text) {
  // A screen reader has the same text as the editor's description.
  const hint = make("p", { className: "tab-hint", hidden: true, ariaHidden: "true" });
  view.dom.append(hint);

  let isFirstTab = true;
  let followsTab = false;
  view.contentDOM.addEventListener("blur", () => {
    isFirstTab = true;
    hint.hidden = true;
  });
  view.contentDOM.addEventListener("keydown", ({ key, defaultPrevented }) => {
    if (key === "Shift") return;

    const isKeptTab = key === "Tab" && defaultPrevented;
    hint.hidden = !(isKeptTab && (isFirstTab || followsTab));
    if (!hint.hidden) hint.textContent = text();

    if (isKeptTab) isFirstTab = false;
    followsTab = isKeptTab;
  });
}

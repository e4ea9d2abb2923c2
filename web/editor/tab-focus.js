// @ts-check
// Keeps the editor from trapping the keyboard. Tab indents while the user is editing, and moves focus otherwise.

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

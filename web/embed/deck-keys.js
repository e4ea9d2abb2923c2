// @ts-check
// Passes a presenter's keys from a figure to the slides around it. After a click in a frame, only that frame gets them.

/** Whether the figure is on a slide. */
export const isInDeck = new URLSearchParams(location.search).has("deck");

/** A clicker sends these, and can't move the focus, so they belong to the slides wherever the focus is. */
const CLICKER_KEYS = ["PageDown", "PageUp"];
/** The other keys that slide tools use: characters, the space bar and those that move a cursor. */
const SHORTCUT = /^(.|Arrow\w+|Home|End)$/u;
const FIELDS = "input:not([type=range]), textarea, select, [contenteditable], dialog *";

/**
 * Starts to pass the keys on. Call this before any other key listener is added.
 * @param {(message: object) => void} say Sends a message to the slides' page.
 */
export function passKeysToDeck(say) {
  // As in Present mode, a control that was clicked keeps the focus, but only one that Tab has reached keeps its keys.
  let isTabbing = false;
  addEventListener("keyup", ({ key }) => (isTabbing ||= key === "Tab"), true);
  addEventListener("pointerdown", () => (isTabbing = false), true);

  /** @param {KeyboardEvent} event */
  function onKeyDown(event) {
    const { key, code, keyCode, shiftKey, target } = event;
    const keepsShortcuts = isTabbing || (target instanceof Element && target.matches(FIELDS));
    const isForDeck = CLICKER_KEYS.includes(key) || (SHORTCUT.test(key) && !keepsShortcuts);
    if (!isForDeck || event.ctrlKey || event.altKey || event.metaKey) return;

    event.preventDefault();
    event.stopImmediatePropagation();
    say({ key: { key, code, keyCode, shiftKey } });
  }
  addEventListener("keydown", onKeyDown, true);
}

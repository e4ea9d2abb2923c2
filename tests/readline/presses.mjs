// @ts-check
// Real key presses for every browser engine. Each step continues the previous one, and `‸` marks the cursor.

/** A command to run before the steps. */
export const FIRST_COMMAND = "echo one two-three";

/** The keys, separated by spaces, and the line that they give. */
export const STEPS = [
  ["Control+p Control+a Alt+f Control+f", "echo ‸one two-three"],
  ["Control+k Control+y Alt+b Control+b Control+d", "echo one two‸three"],
  ["Alt+d Alt+Backspace Control+h", "echo one‸"],
  ["Control+y Alt+y", "echo oneone two-three‸"],
  ["Alt+w Control+z Control+a x Control+e", "xecho oneone two-three‸"],
  ["Control+u", "‸"],
  ["Control+c Alt+. Alt+t", "three-two‸"],
  ["Control+c Control+r t w o Escape", "echo one ‸two-three"],
  ["Control+c", "‸"],
];

/** Runs in the page. */
export function promptLine() {
  const { value, selectionStart } = /** @type {HTMLTextAreaElement} */ (document.getElementById("command"));
  return `${value.slice(0, selectionStart)}‸${value.slice(selectionStart)}`;
}

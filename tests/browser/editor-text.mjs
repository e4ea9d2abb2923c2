// @ts-check
// Enters text in the editor.

/**
 * Replaces the editor's text. Playwright's `fill` selects through the DOM, and CodeMirror can put its own cursor back
 * just after it gets the focus, so that the old text stays.
 * @param {import("playwright-core").Locator} editor
 * @param {string} text
 */
export async function replaceText(editor, text) {
  const page = editor.page();
  const field = editor.and(page.locator("[contenteditable=true]:visible"));
  await field.press("ControlOrMeta+a");
  await page.keyboard.insertText(text);
}

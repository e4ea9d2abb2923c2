// @ts-check
// A completion that is still pending when the editor shows another file.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { drop } from "./hands.mjs";
import { assertQuiet, close, play } from "./harness.mjs";

after(close);

/** How long CodeMirror waits after a key before it asks for completions. */
const COMPLETION_DELAY_MS = 100;

test("leaving a manifest just after typing in it causes no error", async () => {
  const opened = await play();
  const { page } = opened;
  const editor = page.locator(".cm-content");
  await drop(page, { "map.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: tides}\n" });
  await advanceUntil(page, editor.getByText("tides"));

  const held = await page.evaluateHandle((delay) => {
    const callbacks = [];
    const { setTimeout } = globalThis;
    globalThis.setTimeout = (callback, ms) => (ms === delay ? void callbacks.push(callback) : setTimeout(callback, ms));
    return callbacks;
  }, COMPLETION_DELAY_MS);
  await editor.press("d");
  await drop(page, { "server.js": "listen(80);" });
  await advanceUntil(page, editor.getByText("listen"));

  assert.ok(await held.evaluate((callbacks) => callbacks.splice(0).map((callback) => callback()).length));
  assertQuiet(opened);
});

// @ts-check
// Typing changes only what was typed, whatever the editor shows around the line. Every edit is a real key press.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { randomStream } from "../../web/tools/random.js";
import { advance } from "./clock.mjs";
import { close, editorText, openTab, play, press } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

/** It differs from the default cluster's Deployment, so some lines get a note. */
const MANIFEST = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 7

  template:
    spec:
      containers:
      - name: nginx
        image: nginx:1.20`;

/** Each mistake as the correct text and its replacement. They include the first and the last line, and one before an empty line. */
const MISTAKES = [
  ["apps/v1", "apps/v9"],
  ["kind: Deployment", "kind: Deploment"],
  ["name: web", "name: web\n  lables: x"],
  ["replicas: 7", "replicas: many"],
  ["  template:", "  paused:true\n  template:"],
  ["image:", "imgae:"],
];

class Editor {
  /**
   * @param {Page} page
   * @param {boolean} usesVim
   */
  constructor(page, usesVim) {
    this.page = page;
    this.usesVim = usesVim;
  }

  /** @param {boolean} usesVim */
  static async open(usesVim) {
    const { page } = await play();
    await openTab(page, "Files");
    await page.getByLabel("YAML", { exact: true }).click();
    if (usesVim) {
      await press(page, "File menu");
      await press(page, "Vim keys");
      await page.keyboard.press("i");
    }
    return new Editor(page, usesVim);
  }

  /** @param {string} text */
  async replaceText(text) {
    // Vim would treat a selection as visual mode, and `cG` would keep the indentation of the first line.
    if (this.usesVim) await this.keys("Escape", "g", "g", "d", "Shift+G", "i");
    else await this.keys("ControlOrMeta+a", "Delete");
    await this.page.keyboard.insertText(text);
    assert.equal(await editorText(this.page), text);
  }

  /**
   * Shows a text, and returns the offset of the line whose mistake is explained.
   * @param {string} text
   */
  async explain(text) {
    await this.replaceText(text);
    await this.keys("ControlOrMeta+Enter");
    await advance(this.page, 0);
    await this.page.locator(".cm-line.mistaken + .explanation").waitFor();

    const number = Number(await this.page.locator(".cm-lineNumbers .mistaken").textContent());
    return text.split("\n").slice(0, number - 1).reduce((offset, line) => offset + line.length + 1, 0);
  }

  /**
   * Moves the cursor as the link of an error does.
   * @param {string} text
   * @param {number} offset
   */
  async moveTo(text, offset) {
    const lines = text.slice(0, offset).split("\n");
    const position = { line: lines.length, column: lines[lines.length - 1].length + 1 };
    await this.page.evaluate((position) => {
      const link = document.createElement("button");
      Object.assign(link.dataset, position);
      document.querySelector(".editor")?.append(link);
      link.click();
      link.remove();
    }, position);
  }

  /** @param {string[]} names */
  async keys(...names) {
    for (const name of names) await this.page.keyboard.press(name);
  }

  /** Waits until a completion is selected, and for long enough that CodeMirror lets a key accept it. */
  async completionOffered() {
    await this.page.locator(".cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled) [aria-selected]").waitFor();
    await this.page.evaluate(() => {
      const { now } = Date;
      Date.now = () => now() + 100;
    });
  }
}

/**
 * Returns what a key does to a plain string in which `from` to `to` is selected.
 * @param {string} text
 * @param {{from: number, to: number}} selection
 * @param {string} key
 * @param {string} actual The editor's text. It decides only the indentation of a new line.
 */
function edited(text, { from, to }, key, actual) {
  const before = text.slice(0, from);
  const rest = text.slice(to);
  const linePrefix = before.slice(before.lastIndexOf("\n") + 1);
  const isInIndent = /^ +$/.test(linePrefix);

  if (key === "Enter") {
    const kept = isInIndent && !actual.startsWith(before) ? before.slice(0, -linePrefix.length) : before;
    const [indent] = /^ */.exec(actual.slice(kept.length + 1)) ?? [""];
    return `${kept}\n${indent}${rest.replace(/^ +/, "")}`;
  }
  if (key.length === 1) return before + key + rest;
  if (from < to) return before + rest;
  if (key === "Delete") return before + rest.slice(1);

  // Backspace removes one level of indentation.
  return before.slice(0, isInIndent ? -(linePrefix.length % 2 || 2) : -1) + rest;
}

test("typing over a line break doesn't turn the next line's note into text", async () => {
  const editor = await Editor.open(false);
  await editor.replaceText(MANIFEST);
  await editor.page.locator(".cm-line:has-text('replicas: 7') .differs").waitFor();

  await editor.moveTo(MANIFEST, MANIFEST.indexOf("\n  replicas"));
  await editor.keys("Shift+ArrowRight", "Shift+ArrowRight", "Shift+ArrowRight", " ");
  assert.equal(await editorText(editor.page), MANIFEST.replace("\n  replicas", " replicas"));
});

for (const [keys, usesVim] of /** @type {const} */ ([["ordinary", false], ["Vim", true]])) {
  test(`with ${keys} keys, correcting an explained mistake changes one character`, async () => {
    const editor = await Editor.open(usesVim);
    const corrections = [
      { wrong: MANIFEST.replace("  template:", "  paused:true\n  template:"), cursorAfter: "paused:", key: " " },
      { wrong: MANIFEST.replace("Deployment", "Deploment"), cursorAfter: "Deplo", key: "y" },
      { wrong: MANIFEST.replace("Deployment", "Deploymen"), cursorAfter: "Deploymen", key: "t" },
      { wrong: MANIFEST.replace("replicas", "replica"), cursorAfter: "replica", key: "s" },
      { wrong: MANIFEST.replace("image", "imag"), cursorAfter: "imag", key: "e" },
    ];

    for (const { wrong, cursorAfter, key } of corrections) {
      await editor.explain(wrong);
      await editor.moveTo(wrong, wrong.indexOf(cursorAfter) + cursorAfter.length);
      await editor.keys(key);
      assert.equal(await editorText(editor.page), wrong.replace(cursorAfter, cursorAfter + key));
    }
  });

  test(`with ${keys} keys, a note never becomes text or takes a key`, async () => {
    const editor = await Editor.open(usesVim);
    const lineEnd = MANIFEST.indexOf("7") + 1;
    const cases = [
      { pressed: ["0"], expected: "replicas: 70\n\n" },
      { pressed: ["Backspace", "2"], expected: "replicas: 2\n\n" },
      { pressed: ["Delete", "0"], expected: "replicas: 70\n" },
      { pressed: ["Enter", "#"], expected: "replicas: 7\n  #\n\n" },
      { pressed: ["ArrowRight", "Backspace", "0"], expected: "replicas: 70\n" },
    ];

    for (const { pressed, expected } of cases) {
      await editor.replaceText(MANIFEST);
      await editor.page.locator(".cm-line:has-text('replicas: 7') .differs", { hasText: "in the cluster: 3" }).waitFor();
      await editor.moveTo(MANIFEST, lineEnd);
      await editor.keys(...pressed);
      assert.equal(await editorText(editor.page), MANIFEST.replace("replicas: 7\n\n", expected), pressed.join());
    }
  });

  test(`with ${keys} keys, an open completion changes nothing until it's accepted`, async () => {
    const editor = await Editor.open(usesVim);
    const wrong = MANIFEST.replace("Deployment", "Deploy");
    await editor.explain(wrong);
    await editor.moveTo(wrong, wrong.indexOf("\nmetadata"));
    await editor.keys("m");
    await editor.completionOffered();
    await editor.keys("e", "n", "t");
    assert.equal(await editorText(editor.page), MANIFEST);

    await editor.completionOffered();
    await editor.keys("Enter");
    assert.equal(await editorText(editor.page), MANIFEST.replace("Deployment", "Deployment\n"));
  });

  test(`with ${keys} keys, random edits around mistakes give the text of a plain string`, async () => {
    const random = randomStream(Number(process.env.ORRERY_SEED ?? 1));
    const editor = await Editor.open(usesVim);
    const rounds = MISTAKES.length * (process.env.ORRERY_FULL ? 6 : 2);

    for (let round = 0; round < rounds; round++) {
      const [correct, mistake] = MISTAKES[round % MISTAKES.length];
      let text = MANIFEST.replace(correct, mistake);
      const explainedLine = await editor.explain(text);

      for (let edit = 0; edit < 8; edit++) {
        // A change in the number of lines hides the explanation until the next check, so each round starts by typing.
        const choices = edit < 3 ? [..."ax7 :-#"] : [..."e :", "Enter", "Backspace", "Delete"];
        const key = choices[random(choices.length)];

        const lineEnd = `${text}\n`.indexOf("\n", Math.min(explainedLine, text.length));
        const places = [lineEnd, lineEnd, lineEnd + 1, explainedLine, explainedLine - 1, lineEnd - random(6), random(text.length)];
        const from = Math.max(0, Math.min(places[random(places.length)], text.length));
        const isSelecting = !usesVim && key !== "Enter" && random(4) === 0;
        const to = isSelecting ? Math.min(from + 1 + random(3), text.length) : from;

        await editor.moveTo(text, from);
        await editor.keys(...Array(to - from).fill("Shift+ArrowRight"), key);
        const actual = await editorText(editor.page);
        assert.equal(actual, edited(text, { from, to }, key, actual), JSON.stringify({ text, from, to, key, actual }));
        text = actual;
      }
    }
  });
}

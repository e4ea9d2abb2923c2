// @ts-check
// Editors and pagers that terminal commands start, used by keyboard alone.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { assertQuiet, close, open, play, press, type } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

/**
 * Runs a command at the prompt, once the prompt has focus.
 * @param {Page} page
 * @param {string} line
 */
async function run(page, line) {
  await page.locator(".terminal textarea:focus").waitFor();
  await page.keyboard.insertText(line);
  await page.keyboard.press("Enter");
}

/**
 * Types into the editor once it has focus and shows `text`. `\x1b` stands for Escape.
 * @param {Page} page
 * @param {string} text
 * @param {string} keys
 */
async function edit(page, text, keys) {
  await page.locator(".cm-editor.cm-focused .cm-content", { hasText: text }).waitFor();
  for (const key of keys) await (key === "\x1b" ? page.keyboard.press("Escape") : page.keyboard.type(key));
}

/**
 * @param {Page} page
 * @param {string | RegExp} hasText
 */
const printed = (page, hasText) => page.locator(".terminal pre", { hasText }).last().waitFor();

test("vim saves with :wq and ZZ, refuses :q after a change, and discards with :q!", async () => {
  const opened = await play();
  const { page } = opened;
  await type(page, "seq 101 104 > n.txt; vim n.txt && echo saved $(cat n.txt)");
  await edit(page, "104", "jdd:q\n");
  await page.getByText("E37: No write since last change").waitFor();
  await edit(page, "104", "Ax");
  await page.locator(".modeline", { hasText: "INSERT" }).getByText("Ln 2, Col 5").waitFor();
  await edit(page, "103x", "\x1b:wq\n");
  await printed(page, "saved 101 103x 104");

  await run(page, "vi n.txt; echo discarded $(cat n.txt)");
  await page.locator(".modeline", { hasText: "NORMAL" }).waitFor();
  await edit(page, "103x", "dG:q!\n");
  await printed(page, "discarded 101 103x 104");

  await run(page, "vi n.txt; echo last $(cat n.txt)");
  await page.locator(".modeline", { hasText: "NORMAL" }).waitFor();
  await edit(page, "103x", "");
  await page.keyboard.press("Shift+Tab");
  await page.locator(".rich .more:focus").waitFor();
  await page.keyboard.press("Tab");
  await edit(page, "103x", "ddZZ");
  await printed(page, "last 103x 104");

  await run(page, "nano n.txt; echo nano $(cat n.txt)");
  await page.getByText("Ctrl-O saves").waitFor();
  await edit(page, "103x", "dd");
  for (const key of ["Control+o", "Enter", "Control+x"]) await page.keyboard.press(key);
  await printed(page, "nano dd103x 104");
  assertQuiet(opened);
});

test("Tab indents in nano from the first key and after a question, and leaves after Escape", async () => {
  const opened = await play();
  const { page } = opened;
  await type(page, "seq 101 102 > n.txt; nano n.txt && tr ' \\n' '_,' < n.txt");
  await edit(page, "102", "");
  for (const key of ["Tab", "Control+/", "2", "Enter", "Tab", "Tab", "Escape", "Tab"]) await page.keyboard.press(key);
  await page.locator(".cm-editor:not(.cm-focused)").waitFor();

  await page.keyboard.press("Shift+Tab");
  await edit(page, "102", "");
  for (const key of ["Control+o", "Enter", "Control+x"]) await page.keyboard.press(key);
  await printed(page, "__101,____102,");
  assertQuiet(opened);
});

test("an exam's habits work without waiting for the editor or the prompt", async (t) => {
  const opened = await play();
  const { page } = opened;
  /** @param {string} keys */
  const typeAhead = async (keys) => {
    for (const key of keys) await page.keyboard.press({ "\x1b": "Escape", "\t": "Tab", "←": "ArrowLeft" }[key] ?? key);
  };
  await type(page, "echo 'set sw=4 rnu' > ~/.vimrc; echo 'colorscheme desert' >> ~/.vimrc; echo set$?");
  await printed(page, "set0");

  await t.test("keys wait for the editor's script, and for the prompt after :wq", async () => {
    await run(page, "vim a.yaml");
    await typeAhead("ia:\nb: 1\x1b:wq\ntr ' ' _ < a.ya\t\n");
    await printed(page, "____b:_1");
  });

  await t.test("keys return to the prompt if no editor opens", async () => {
    await run(page, "vim a b");
    await typeAhead("echo $((6*11))←←1\n");
    await printed(page, "666");
  });

  await t.test("errors keep the focus, and options change the display", async () => {
    await run(page, "vim a.yaml; cat a.yaml");
    await page.getByText(`~/.vimrc, line 2: This editor doesn't support ":colorscheme desert".`).waitFor();
    await page.locator(".cm-lineNumbers.relative").waitFor();
    await edit(page, "b: 1", ":nonsense\n/none\n:set nornu nonu list ts=x\n");
    await page.getByText("E521").waitFor();
    assert.equal(await page.locator(".cm-lineNumbers:visible").count(), 0);
    assert.equal(await page.locator("[data-sign='$']").count(), 2);

    await page.keyboard.press("Control+v");
    await typeAhead("GI#\x1b:wq\n");
    await printed(page, /#a:\s*# {4}b: 1/);
  });

  await t.test("nano searches and replaces", async () => {
    await run(page, "nano a.yaml; cat a.yaml");
    await page.keyboard.press("Control+\\");
    await typeAhead("#\n%\na");
    await page.keyboard.press("Control+x");
    await typeAhead("y\n");
    await printed(page, /%a:\s*% {4}b: 1/);
  });

  await t.test(":! and :w FILE keep the focus and write nothing, and their advice works", async () => {
    await run(page, "echo old > first; vim first");
    await edit(page, "old", "ccnew\x1b:!touch second\n:w second\n:wq! second\nV!sort\n:%y\n");
    await page.keyboard.press("Control+`");
    await run(page, "test -e second || vim second; echo first: $(cat first) second: $(cat second)");
    await typeAhead("p:wq\n");
    await printed(page, /first: old second: new\s*$/);
  });
  assertQuiet(opened);
});

test("kubectl edit keeps the text of a rejected change, and applies the corrected one", async () => {
  const opened = await play();
  const { page } = opened;
  await type(page, "kubectl edit deployment web");
  await edit(page, "Please edit", ":%s/^  replicas: 3/  replicas: -4/\n:wq\n");
  await page.locator(".cm-content.cm-lineWrapping", { hasText: "must be greater than or equal to 0" }).waitFor();
  await edit(page, "must be greater than or equal to 0", ":%s/replicas: -4/replicas: 4/\n:wq\n");
  await printed(page, "deployment.apps/web edited");
  await run(page, "kubectl get deployment web -o jsonpath='replicas={.spec.replicas}'");
  await printed(page, "replicas=4");
  assertQuiet(opened);
});

test("in a lesson, kubectl edit has ordinary keys until the learner chooses Vim", async () => {
  const { page } = await open("#lesson/configmap");
  await type(page, "kubectl create configmap plain; kubectl edit configmap plain");
  await edit(page, "Please edit", "");
  await page.keyboard.press("ControlOrMeta+End");
  await edit(page, "plain", "immutable: true");
  await press(page, "Apply");
  await printed(page, "configmap/plain edited");

  await run(page, "kubectl edit configmap plain");
  await edit(page, "immutable: true", "");
  await press(page, "File menu");
  await press(page, "Vim keys");
  await edit(page, "immutable: true", ":q\n");
  await printed(page, "no changes made");
});

test("less pages, searches and returns to the prompt", async () => {
  const opened = await play();
  const { page } = opened;
  const status = page.locator(".pager [role=status]");
  /** @type {(keys: string, want: RegExp) => Promise<void>} */
  const check = async (keys, want) => {
    await page.keyboard.type(keys);
    await status.filter({ hasText: want }).waitFor();
  };
  await type(page, "seq 300 | less");
  await check("", /^lines 1-\d+\/300$/);
  const rows = Number(/-(\d+)/.exec((await status.textContent()) ?? "")?.[1]);
  await check(" ", new RegExp(`^lines ${rows + 1}-`));
  await check("bj", /^lines 2-/);
  await check("G", /-300\/300 \(END\)$/);
  await check("g/^1.7$\n", /^lines 107-/);
  await check("n", /^lines 117-/);
  await page.keyboard.type("q");
  await run(page, "seq 3 | less | wc -l | sed s/^/count=/");
  await printed(page, /count=\s*3/);
  assert.equal(await page.locator(".pager").count(), 0);
  assertQuiet(opened);
});

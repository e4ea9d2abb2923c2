// A run's files and drafts in the browser's storage: reloads, several tabs, other runs and failures.
//
// ORRERY_SEED chooses the random steps, and ORRERY_FULL=1 takes more of them.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { randomStream } from "../../web/tools/random.js";
import { replaceText } from "./editor-text.mjs";
import { advanceUntil } from "./clock.mjs";
import { storedRuns } from "./hands.mjs";
import { assertQuiet, baseUrl, close, editorText, open, openTab, play, press, type, violations } from "./harness.mjs";

after(close);

const field = (page) => page.getByLabel("YAML", { exact: true });
const printed = (page, text) => page.locator(".terminal pre", { hasText: text }).last().waitFor();
const front = (page, name) => page.getByRole("tab", { name, selected: true }).waitFor();

/** Waits until a stored run has a draft that contains `text`. */
function stored(page, text) {
  const hasDraft = (run) => run.editor?.drafts.some((draft) => draft.text.includes(text));
  return advanceUntil(page, async () => (await storedRuns(page)).some(hasDraft), { describe: () => `a stored draft with ${text}` });
}

async function showEditor(page) {
  await page.locator("#dock-editor").waitFor({ state: "attached" });
  if (!(await page.locator("#dock-editor").isVisible())) await openTab(page, "Files");
}

/** Waits until the editor shows exactly `expected`. */
async function shows(page, expected) {
  await showEditor(page);
  await field(page).getByText(expected.trim().split("\n").at(-1), { exact: true }).waitFor();
  assert.equal(await editorText(page), expected);
}

test("a lesson's draft survives a reload, asks in a conflict, and stays out of other lessons", async () => {
  const opened = await open("#lesson/configmap", { height: 650 });
  const { page } = opened;
  await type(page, "nano mine.txt");
  await front(page, "mine.txt");
  await replaceText(field(page), "mine\n");
  await stored(page, "mine");
  await page.reload();
  await front(page, "mine.txt");
  await shows(page, "mine\n");

  await type(page, "echo theirs > mine.txt");
  await page.getByRole("alert").getByText("mine.txt changed in the terminal").waitFor();
  assert.deepEqual(await violations(page), []);
  await press(page, "Use the terminal's version");
  await shows(page, "theirs\n");

  await page.evaluate(() => (location.hash = "#lesson/self-heal"));
  await page.locator("#dock-editor").waitFor({ state: "hidden" });
  await type(page, "cat mine.txt");
  await printed(page, "No such file");
  assertQuiet(opened);
});

test("the first draft asks the browser for persistent storage", async () => {
  const init = () => {
    globalThis.persistRequests = 0;
    navigator.storage.persist = async () => (globalThis.persistRequests++, true);
  };
  const { page } = await play("", { init });
  await showEditor(page);
  for (const text of ["first: draft", "second: draft"]) {
    await replaceText(field(page), text);
    await stored(page, text);
    assert.equal(await page.evaluate(() => globalThis.persistRequests), 1);
  }
});

test("a draft that can't be stored gets a warning", async () => {
  const init = () => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  };
  const { page } = await play("", { init });
  await showEditor(page);
  await replaceText(field(page), "unsaved: draft");
  await page.locator(".toast").getByRole("button", { name: "Save as file" }).waitFor();
});

test("random edits, commands and reloads in two tabs of one run lose nothing", async () => {
  const random = randomStream(Number(process.env.ORRERY_SEED ?? 1));

  let lines = 0;
  const edit = async (tab) => {
    const line = `typed ${++lines}\n`;
    await field(tab.page).press("ControlOrMeta+End");
    await tab.page.keyboard.insertText(line);
    tab.expected += line;
    await stored(tab.page, line);
  };
  const append = async (tab) => {
    await type(tab.page, `echo appended ${++lines} >> notes.txt`);
    tab.expected += `appended ${lines}\n`;
  };
  const overwrite = async (tab) => {
    await edit(tab);
    await type(tab.page, "echo other > notes.txt");
    await showEditor(tab.page);
    await press(tab.page, "Keep my version");
    await tab.page.locator(".banner").waitFor({ state: "hidden" });
  };
  const reload = (tab) => tab.page.reload();

  const { page, context } = await play("", { fresh: true });
  const first = { page, expected: "" };
  await type(page, "nano notes.txt");
  await front(page, "notes.txt");
  await edit(first);
  const second = { ...first, page: await context.newPage() };
  await second.page.goto(await baseUrl());
  await shows(second.page, second.expected);

  // In each round, each tab does everything once, in a random order.
  for (let round = 0; round < (process.env.ORRERY_FULL ? 4 : 1); round++) {
    const steps = [first, second].flatMap((tab) => [edit, append, overwrite, reload].map((action) => ({ tab, action })));
    while (steps.length > 0) {
      const [{ tab, action }] = steps.splice(random(steps.length), 1);
      await action(tab);
      await shows(tab.page, tab.expected);
    }
  }

  await edit(second);
  await second.page.close();
  await edit(first);
  for (const { expected } of [first, second]) await stored(page, expected);
});

test("a Dockerfile and a script are highlighted, have no Apply, and build", async () => {
  const opened = await open("#lesson/configmap", { height: 650 });
  const { page } = opened;
  const sources = [
    { name: "Dockerfile", text: "FROM busybox\nCOPY main.js /\n", keyword: "COPY" },
    { name: "main.js", text: "const answer = 42;\n", keyword: "const" },
  ];
  for (const { name, text, keyword } of sources) {
    await type(page, `nano ${name}`);
    await front(page, name);
    const source = page.getByRole("textbox", { name, exact: true });
    await source.fill(text);
    await source.locator("span", { hasText: new RegExp(`^${keyword}$`) }).waitFor();
    assert.equal(await page.getByRole("button", { name: "Apply", exact: true }).count(), 0);
  }

  await type(page, "docker build -t app . && docker run app cat main.js");
  await advanceUntil(page, () => page.locator(".terminal pre", { hasText: "answer = 42" }).count());
  assertQuiet(opened);
});

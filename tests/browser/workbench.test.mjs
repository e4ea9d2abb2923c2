// The page's layout: the sidebar, the workbench, the terminal's focus and notices.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { breakIt, diagram, keys, more, settled, tabTo } from "./hands.mjs";
import { assertQuiet, close, open, openTab, play, press, type, violations } from "./harness.mjs";
import { faults } from "./layout.mjs";
import { lessonFile } from "./lesson-files.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

/**
 * Waits until the command line of the open terminal has focus.
 * @param {Page} page
 */
const promptFocused = (page) => page.waitForFunction(() => document.activeElement?.id === "command");

/**
 * Returns the bounding box of an element.
 * @param {Page} page
 * @param {string} selector
 */
const box = (page, selector) => page.locator(selector).boundingBox();

/** Returns how many characters of output fit in the terminal. Runs in the page. */
function terminalSize() {
  const output = document.querySelector(".terminal .scroll");
  const style = getComputedStyle(output);
  const context = document.createElement("canvas").getContext("2d");
  context.font = `${style.fontSize} ${style.fontFamily}`;
  return {
    columns: Math.floor((output.clientWidth - parseFloat(style.paddingLeft)) / context.measureText("0").width),
    rows: Math.floor(output.clientHeight / parseFloat(style.lineHeight)),
  };
}

test("the workbench has a full terminal, and remembers resized and maximized panes", async () => {
  const opened = await play();
  const { page } = opened;
  await openTab(page, "Terminal");
  await press(page, "Open workbench");
  await type(page, "seq 40");
  await page.locator(".terminal pre", { hasText: "40" }).waitFor();
  const { columns, rows } = await page.evaluate(terminalSize);
  assert.ok(columns >= 80 && rows >= 17, `${columns}x${rows}`);
  for (const pane of [".editor", ".stage"]) assert.ok(await page.locator(pane).isVisible(), pane);
  await page.locator(".editor").getByRole("button", { name: "Apply" }).waitFor();
  assert.deepEqual([...(await violations(page)), ...(await faults(page))], []);

  const usual = await box(page, "#dock-terminal");
  await page.getByLabel("Resize terminal").press("ArrowDown");
  await page.mouse.move(usual.x + 1, 300);
  await page.mouse.down();
  await page.mouse.move(usual.x + 100, 300);
  await page.mouse.up();
  await press(page, "Maximize terminal");
  await page.reload();
  await page.locator("[data-maximized=terminal]").waitFor();
  assert.equal((await box(page, "#dock-terminal")).width, 1366);
  await press(page, "Maximize terminal");
  await page.locator(".stage").waitFor();
  const resized = await box(page, "#dock-terminal");
  assert.deepEqual([Math.round(resized.width - usual.width), resized.height - usual.height], [-100, -54]);
});

test("new and split terminals take the keyboard, and an incident opens with them cleared and has an inspector", async () => {
  const opened = await play();
  const { page } = opened;
  const run = async (line) => {
    await promptFocused(page);
    await page.keyboard.type(`${line}\n`);
  };
  await openTab(page, "Terminal");
  await run("echo first");
  await press(page, "New terminal");
  await run("echo second");
  await press(page, "Split terminal");
  await run("echo third");
  await page.locator(".terminal pre", { hasText: "third" }).waitFor();
  const output = await page.locator(".shell").evaluateAll((all) => all.map((shell) => [...shell.querySelectorAll("pre")].map((pre) => pre.textContent)));
  assert.deepEqual(output, [["first\n", "third\n"], ["second\n"]]);

  await more(page, "Take the tour");
  await press(page, "Troubleshoot an incident");
  await page.locator(".workbench .lesson .prose").waitFor();
  assert.equal(await page.locator(".terminal pre").count(), 0);
  await diagram(page, "Deployment");
  await page.getByRole("treeitem", { name: /^pod default\// }).first().dispatchEvent("click");
  await page.locator(".inspector").getByRole("button", { name: "YAML" }).waitFor();
  assert.ok(await page.locator(".lesson .prose").isVisible());
  assertQuiet(opened);
});

/**
 * Opens a lesson, by default in a laptop's viewport.
 * @param {string} address
 */
async function openLesson(address, options = {}) {
  const opened = await open(`#lesson/${address}`, { width: 1366, height: 650, ...options });
  await opened.page.locator(".lesson .prose").waitFor();
  await advance(opened.page, 10);
  return opened;
}

test("a Watch step gives the diagram 30% of the window, and lends space to wrapped output", async (t) => {
  const opened = await openLesson("self-heal");
  const { page } = opened;
  const canvas = await box(page, ".stage .canvas");
  const share = (canvas.width * canvas.height) / (1366 * 650);
  t.diagnostic(`the diagram is ${canvas.width}x${canvas.height}, ${(100 * share).toFixed(1)}% of the window`);
  assert.ok(share >= 0.3);
  assert.ok(await page.locator("#dock-editor").isHidden());
  assert.deepEqual(await faults(page), []);

  await type(page, "kubectl events");
  await page.locator(".terminal pre", { hasText: "MESSAGE" }).waitFor();
  await settled(page);
  assert.ok(await page.locator(".terminal .scroll").evaluate((output) => output.scrollWidth <= output.clientWidth));
  assert.equal((await box(page, ".stage .canvas")).height, 220);
  await page.locator(".stage .canvas").click({ position: { x: 8, y: 8 } });
  assert.deepEqual(await box(page, ".stage .canvas"), canvas);

  await breakIt(page, "Unplug the scheduler");
  await page.locator(".toast").waitFor();
  assert.deepEqual(await box(page, ".stage .canvas"), canvas);
  assertQuiet(opened);
});

test("a Write step shows 18 editor lines, and the editor grows for a long one", async (t) => {
  const opened = await openLesson("configmap");
  const { page } = opened;
  const line = await page.locator(".cm-line").first().boundingBox();
  const usual = await box(page, ".cm-scroller");
  const lines = Math.floor(usual.height / line.height);
  t.diagnostic(`the editor shows ${lines} lines`);
  assert.ok(lines >= 18);
  assert.ok((await box(page, ".stage")).width >= 600);
  assert.deepEqual([...(await violations(page)), ...(await faults(page))], []);

  await page.locator(".cm-line").first().click();
  await page.keyboard.insertText(` # ${"long ".repeat(20)}`);
  await page.keyboard.press("Home");
  assert.equal((await box(page, ".stage")).width, 440);
  assertQuiet(opened);
});

test("the next step opens on its own diagram, without the last step's tab but with its file", async () => {
  const { page } = await openLesson("self-heal");
  for (const step of lessonFile("self-heal").steps.slice(1, 4)) {
    await press(page, "Skip");
    await advanceUntil(page, page.getByRole("heading", { name: step.heading }));
  }
  await page.locator("#dock-editor").waitFor();
  await diagram(page, "Cluster");
  await press(page, "Events");
  await press(page, "Skip");
  await advanceUntil(page, page.locator("#diagrams", { hasText: "Deployment shop" }));

  assert.ok(await page.locator(".stage").isVisible());
  assert.ok(await page.locator("#dock-events").isHidden());
  await page.getByRole("tab", { name: "shop.yaml", selected: true }).waitFor();
  await page.getByRole("tab", { name: "web.yaml" }).waitFor();
});

test("the keyboard reaches the inspector and the faults from a Write step's diagram", async () => {
  const { page } = await openLesson("configmap");
  await page.getByRole("application").focus();
  await keys(page, "ArrowRight", "b");
  await page.locator("#faults > summary:focus").waitFor();
  await keys(page, "Escape");
  await page.getByRole("application").press("Enter");
  await page.locator("#inspector:focus").waitFor();
  await tabTo(page, "Clear selection");
  await keys(page, "Enter");
  await page.locator(".stage .canvas:focus").waitFor();
});

test("on a phone, a lesson shows one pane at a time, or the diagram above the terminal", async () => {
  const { page } = await openLesson("self-heal", { width: 390, height: 750 });
  const panes = { Diagram: ".stage", Terminal: "#dock-terminal", Editor: "#dock-editor", Text: ".lesson .prose" };
  for (const [tab, shown] of Object.entries(panes)) {
    await press(page, tab);
    const expected = tab === "Terminal" ? [panes.Diagram, shown] : [shown];
    for (const pane of Object.values(panes)) assert.equal(await page.locator(pane).isVisible(), expected.includes(pane), `${pane} in ${tab}`);
    assert.ok(await page.locator(".lesson .check-count").isVisible(), tab);
    assert.deepEqual(await violations(page), [], tab);
  }
  await page.locator(".lesson").getByRole("button", { name: /^kubectl/ }).first().click();
  await page.locator(panes.Terminal).waitFor();
  const stage = await box(page, panes.Diagram);
  assert.ok(stage.height >= 250 && stage.y + stage.height <= (await box(page, panes.Terminal)).y + 1);
});

test("a pending focus request yields to the user", async () => {
  const { page } = await play();
  await page.getByRole("button", { name: "Type a command" }).evaluate((tab) => {
    tab.click();
    document.querySelector(".stage .canvas").focus();
  });
  await settled(page);
  assert.equal(await page.locator(".stage .canvas:focus").count(), 1);
});

test("in Present mode, the diagram makes room for output", async () => {
  const { page } = await play("", { width: 1920, height: 1080 });
  await press(page, "Present");
  await page.locator("#present-command").fill("kubectl get pods -o wide");
  await page.keyboard.press("Enter");
  await page.locator(".present-output").waitFor();
  await settled(page);

  const drawing = await box(page, ".stage svg.drawing");
  assert.ok(drawing.y + drawing.height <= (await box(page, ".present-command")).y + 1);
  assert.ok(drawing.y + drawing.height <= (await box(page, ".present-output")).y);
});

test("in a narrow window, a lesson's editor is a tab above the terminal", async () => {
  const opened = await openLesson("service", { width: 1024, height: 720 });
  const { page } = opened;
  const panes = { Editor: "#dock-editor", Browser: "#dock-browser", Diagram: ".stage" };
  await page.locator(panes.Browser).waitFor({ state: "hidden" });
  for (const [tab, shown] of Object.entries(panes)) {
    await press(page, tab);
    for (const pane of Object.values(panes)) await page.locator(pane).waitFor({ state: pane === shown ? "visible" : "hidden" });
    assert.equal((await box(page, shown)).width, (await box(page, "#dock-terminal")).width, tab);
  }
  await type(page, "echo ready");
  await page.locator(".terminal pre", { hasText: "ready" }).waitFor();
  assert.ok((await page.evaluate(terminalSize)).columns >= 80);
  await page.getByRole("treeitem", { name: /^pod default\// }).first().dispatchEvent("click");
  assert.ok(await page.locator(".stage").isVisible());
  await press(page, "Inspector");
  await page.locator(".inspector").getByRole("button", { name: "YAML" }).waitFor();
  assert.deepEqual(await violations(page), []);
  assertQuiet(opened);
});

test("a notice expires, and rewinding removes its Undo button", async () => {
  const { page } = await play();
  const toast = page.locator(".toast");
  await breakIt(page, "Unplug the scheduler");
  await toast.hover();
  await page.evaluate(() => globalThis.runSlowTimers(6_000));
  assert.ok(await toast.isVisible());
  await page.mouse.move(0, 0);
  await settled(page);
  await page.evaluate(() => globalThis.runSlowTimers(6_000));
  await toast.waitFor({ state: "detached" });
  await breakIt(page, "Power off node-1");
  await toast.getByRole("button", { name: "Undo" }).waitFor();
  await page.getByRole("slider", { name: "Time" }).press("Home");
  await toast.waitFor({ state: "detached" });
});

test("the History tab lists the actions, and a time shows the cluster as it was", async () => {
  const opened = await play();
  const { page } = opened;
  await type(page, "kubectl scale deployment web --replicas=4");
  await page.locator(".terminal pre", { hasText: "scaled" }).waitFor();
  await advance(page, 1);
  await more(page, "History");
  await page.locator(".history li", { hasText: "scale deployment web" }).getByRole("button").click();
  await page.locator(".bygone").waitFor();
  assertQuiet(opened);
});

test("on a phone, replies wrap and every panel opens below the diagram", async () => {
  const { page } = await play("", { width: 390, height: 844 });
  await type(page, "kubectl get pod a-pod-with-a-long-name-that-does-not-exist");
  await page.locator(".terminal pre.failed").waitFor();
  assert.ok(await page.locator(".terminal .scroll").evaluate((output) => output.scrollWidth <= output.clientWidth));
  await press(page, "Diagrams");
  await page.locator(".rail").waitFor();
  assert.ok((await box(page, ".rail")).y >= (await box(page, ".sheets")).y);
});

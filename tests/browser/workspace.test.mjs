// The page's layout: the playground's two columns, a lesson's and an exam's panes, and notices.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { breakIt, diagram, keys, present, select, settled } from "./hands.mjs";
import { assertQuiet, close, open, openTab, play, press, type, violations, web } from "./harness.mjs";
import { faults } from "./layout.mjs";
import { lessonFile } from "./lesson-files.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

const LAPTOP = { width: 1366, height: 650 };
const CANVAS = ".stage .canvas";

/**
 * Returns the bounding box of an element.
 * @param {Page} page
 * @param {string} selector
 */
const box = (page, selector) => page.locator(selector).boundingBox();

/** Returns how many characters of output fit in the terminal. Runs in the page. */
function terminalSize() {
  const output = document.querySelector(".terminal .scroll");
  const pane = document.querySelector(".terminal");
  const style = getComputedStyle(output);
  const context = document.createElement("canvas").getContext("2d");
  context.font = `${style.fontSize} ${style.fontFamily}`;
  return {
    columns: Math.floor((output.clientWidth - parseFloat(style.paddingLeft)) / context.measureText("0").width),
    rows: Math.floor(pane.clientHeight / parseFloat(style.lineHeight)),
  };
}

/**
 * Records each box that the diagram has from now on, in any frame. Returns a function that lists them.
 * @param {Page} page
 */
async function watchDiagram(page) {
  await settled(page);
  await page.evaluate((selector) => {
    globalThis.diagramBoxes = new Set();
    (function record() {
      const { x, y, width, height } = document.querySelector(selector)?.getBoundingClientRect() ?? {};
      globalThis.diagramBoxes.add(`${width}×${height} at ${x}, ${y}`);
      requestAnimationFrame(record);
    })();
  }, CANVAS);
  return () => page.evaluate(() => [...globalThis.diagramBoxes]);
}

/**
 * Makes mistakes, selects objects, prints long output and opens each tab.
 * @param {Page} page
 */
async function work(page) {
  await type(page, "kubectl create deployment shop --image=ngnix:1.27 --replicas=2");
  await type(page, "kubectl expose deployment shop --port=80 --target-port=8080");
  await type(page, "kubectl get pdos");
  await advanceUntil(page, page.locator(".tab-bar .problem-count"));

  await type(page, "kubectl get pods -A -o wide; kubectl describe nodes; seq 500");
  await page.locator(".terminal pre", { hasText: "500" }).waitFor();
  await page.locator(".terminal pre.columns button.link").first().click();
  await page.locator("#details").waitFor();
  await select(page, "node/node-1");

  for (const tab of ["Files", "Browser", "History", "Details", "Diagram", "Terminal"]) {
    await openTab(page, tab);
    await settled(page);
  }
  for (const title of ["Deployment", "Service", "Storage", "Application", "Cluster"]) {
    await diagram(page, title);
    await settled(page);
  }
  await breakIt(page, "Power off node-1");
  await advance(page, 60);
}

for (const [width, height] of [[1366, 650], [1920, 970], [390, 664]]) {
  test(`at ${width}×${height}, mistakes, selections and long output never change the diagram's box`, async () => {
    const opened = await play("", { width, height });
    const boxes = await watchDiagram(opened.page);
    await work(opened.page);
    await opened.page.getByRole("slider", { name: "Time" }).press("PageDown");
    await settled(opened.page);

    assert.equal((await boxes()).length, 1, (await boxes()).join("; "));
    assertQuiet(opened);
  });
}

test("the terminal starts with the focus and 80 columns, and keeps eight lines below any tab", async () => {
  const { page } = await play("", LAPTOP);
  await page.keyboard.type("seq 40\n");
  await page.locator(".terminal pre", { hasText: "40" }).waitFor();
  const { columns, rows } = await page.evaluate(terminalSize);
  assert.ok(columns >= 80 && rows >= 28, `${columns}×${rows}`);

  for (const tab of ["Browser", "Details", "History", "Files"]) {
    await openTab(page, tab);
    await settled(page);
    assert.ok((await page.evaluate(terminalSize)).rows >= 8, tab);
    assert.deepEqual([...(await violations(page)), ...(await faults(page))], [], tab);
  }
  assert.ok((await editorLines(page)) >= 18);

  await press(page, "Terminal");
  assert.equal((await page.evaluate(terminalSize)).rows, rows);
});

test("a divider's size outlasts a reload, and Expand gives the column the window", async () => {
  const { page } = await play("", LAPTOP);
  await openTab(page, "History");
  const usual = await box(page, "#dock-terminal");

  await page.getByLabel("Resize terminal").press("ArrowDown");
  await page.mouse.move(usual.width + 1, 300);
  await page.mouse.down();
  await page.mouse.move(700, 300);
  await page.mouse.up();
  await page.reload();
  await openTab(page, "History");
  const resized = await box(page, "#dock-terminal");
  assert.deepEqual([resized.width, Math.round(resized.height - usual.height)], [700, -54]);

  await press(page, "Expand");
  assert.equal((await box(page, "#dock-terminal")).width, LAPTOP.width);
  await press(page, "Expand");
  await page.getByLabel("Resize columns").dblclick();
  assert.equal((await box(page, "#dock-terminal")).width, usual.width);
});

test("the stored layout of an earlier release opens with the terminal and the diagram", async () => {
  const init = () => {
    const stored = { dock: "folded", inspector: "folded", "workbench-play": "open", maximized: "diagram", "dock-height": "36", "column-width": "4000" };
    for (const [name, value] of Object.entries(stored)) localStorage.setItem(name, value);
  };
  const { page, items } = await play("", { ...LAPTOP, init });
  await type(page, "echo ready");
  await select(page, `pod/default/${web(items)[0].name}`);
  await page.locator("#details").waitFor();

  assert.ok((await page.evaluate(terminalSize)).rows >= 8);
  assert.ok((await box(page, CANVAS)).width >= 760);
});

/**
 * Returns how many lines fit in the editor.
 * @param {Page} page
 */
async function editorLines(page) {
  const line = await page.locator(".cm-line").first().boundingBox();
  return Math.floor((await box(page, ".cm-scroller")).height / line.height);
}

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

test("a Watch step gives the diagram 30% of the window, whatever the student does", async () => {
  const opened = await openLesson("self-heal");
  const { page } = opened;
  const canvas = await box(page, CANVAS);
  assert.ok(canvas.width * canvas.height >= 0.3 * LAPTOP.width * LAPTOP.height, `${canvas.width}×${canvas.height}`);
  assert.ok(await page.locator("#dock-editor").isHidden());
  assert.deepEqual(await faults(page), []);

  const boxes = await watchDiagram(page);
  await type(page, "kubectl events");
  await page.locator(".terminal pre", { hasText: "MESSAGE" }).waitFor();
  await page.locator('.canvas [data-key^="pod/"]').first().click({ position: { x: 20, y: 10 } });
  await page.locator("#details").waitFor();
  await breakIt(page, "Unplug the scheduler");
  await page.locator(".toast").waitFor();

  assert.equal((await boxes()).length, 1, (await boxes()).join("; "));
  assert.ok(await page.locator(".lesson .prose").isVisible());
  assertQuiet(opened);
});

test("a Write step shows 18 editor lines, and a long line resizes nothing", async () => {
  const opened = await openLesson("configmap");
  const { page } = opened;
  assert.ok((await editorLines(page)) >= 18);
  const stage = await box(page, ".stage");
  assert.ok(stage.width >= 600);
  assert.deepEqual([...(await violations(page)), ...(await faults(page))], []);

  await page.locator(".cm-line").first().click();
  await page.keyboard.insertText(` # ${"long ".repeat(20)}`);
  await page.keyboard.press("Home");
  assert.deepEqual(await box(page, ".stage"), stage);
  assertQuiet(opened);
});

test("an exam has its task above a terminal as wide as the window, and the diagram in a tab", async () => {
  const init = () => localStorage.setItem("exam", `v2 ${Math.floor(Date.now() / 1000)} 900 0 0 0 exam-pod~1:: exam-job~1::`);
  const { page } = await openLesson("exam-pod~1", { init });
  await page.getByText("Each task has a new shell").waitFor();
  const task = await box(page, ".lesson");
  const terminal = await box(page, "#dock-terminal");
  assert.equal(terminal.width, LAPTOP.width);
  assert.ok(terminal.y >= task.y + task.height && terminal.height >= 18 * 18);
  assert.ok(await page.locator(".stage").isHidden());
  assert.deepEqual([...(await violations(page)), ...(await faults(page))], []);

  await openTab(page, "Diagram");
  assert.ok((await page.locator(".stage").isVisible()) && (await page.locator("#command").isVisible()));
});

test("the next step opens on its own diagram, without the last step's tab but with its file", async () => {
  const { page } = await openLesson("self-heal");
  for (const step of lessonFile("self-heal").steps.slice(1, 4)) {
    await press(page, "Skip");
    await advanceUntil(page, page.getByRole("heading", { name: step.heading }));
  }
  await page.locator("#dock-editor").waitFor();
  await diagram(page, "Cluster");
  await openTab(page, "History");
  await press(page, "Skip");
  await advanceUntil(page, page.locator("#diagrams", { hasText: "Deployment shop" }));

  assert.ok(await page.locator(".stage").isVisible());
  assert.ok(await page.locator("#history").isHidden());
  await page.getByRole("tab", { name: "shop.yaml", selected: true }).waitFor();
  await page.getByRole("tab", { name: "web.yaml" }).waitFor();
});

test("the keyboard reaches Details and the faults from a Write step's diagram", async () => {
  const { page } = await openLesson("configmap");
  await page.getByRole("application").focus();
  await keys(page, "ArrowRight", "b");
  await page.locator("#faults > summary:focus").waitFor();
  await keys(page, "Escape");
  await page.getByRole("application").press("Enter");
  await page.locator("#details-page:focus").waitFor();
  await page.locator("#details").getByRole("button", { name: /^Close/ }).press("Enter");
  await page.locator(".stage .canvas:focus").waitFor();
});

test("on a phone, a lesson shows one pane at a time", async () => {
  const { page } = await openLesson("self-heal", { width: 390, height: 750 });
  const panes = { Diagram: ".stage", Terminal: "#dock-terminal", Files: "#dock-editor", Details: "#details", Text: ".lesson .prose" };
  for (const [tab, shown] of Object.entries(panes)) {
    await openTab(page, tab);
    for (const pane of Object.values(panes)) assert.equal(await page.locator(pane).isVisible(), pane === shown, `${pane} in ${tab}`);
    assert.ok(await page.locator(".lesson .check-count").isVisible(), tab);
    assert.deepEqual(await violations(page), [], tab);
  }
  await page.locator(".lesson").getByRole("button", { name: /^kubectl/ }).first().click();
  await page.locator(panes.Terminal).waitFor();
});

test("a pending focus request yields to the user", async () => {
  const { page } = await play();
  await page.getByRole("button", { name: "Terminal", exact: true }).evaluate((tab) => {
    tab.click();
    document.querySelector(".stage .canvas").focus();
  });
  await settled(page);
  assert.equal(await page.locator(".stage .canvas:focus").count(), 1);
});

test("in Present mode, the diagram makes room for output", async () => {
  const { page } = await play("", { width: 1920, height: 1080 });
  await present(page);
  await page.locator("#present-command").fill("kubectl get pods -o wide");
  await page.keyboard.press("Enter");
  await page.locator(".stage-card").waitFor();
  await settled(page);

  const drawing = await box(page, ".stage svg.drawing");
  assert.ok(drawing.y + drawing.height <= (await box(page, ".present-command")).y + 1);
  assert.ok(drawing.x + drawing.width <= (await box(page, ".stage-card")).x + 1);
});

test("in a narrow window, a lesson's editor is a tab above the terminal", async () => {
  const opened = await openLesson("service", { width: 1024, height: 720 });
  const { page } = opened;
  const panes = { Files: "#dock-editor", Browser: "#dock-browser", Diagram: ".stage" };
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
  await page.locator("#details").waitFor();
  assert.ok(await page.locator(".stage").isVisible());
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
  await openTab(page, "History");
  await page.locator(".history li", { hasText: "scale deployment web" }).getByRole("button").click();
  await page.locator(".bygone").waitFor();
  assertQuiet(opened);
});

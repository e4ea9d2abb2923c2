// The page's layout: the sidebar, the workbench, the terminal's focus and notices.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance } from "./clock.mjs";
import { breakIt, diagram, settled } from "./hands.mjs";
import { assertQuiet, close, open, play, press, type, violations } from "./harness.mjs";
import { faults } from "./layout.mjs";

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

test("the sidebar lists every diagram and never shifts", async () => {
  const { page } = await play();
  const places = () => page.locator(".rail button").evaluateAll((all) => all.map((button) => button.getBoundingClientRect().bottom));
  const before = await places();
  assert.ok(before.length >= 20 && before.at(-1) <= (await box(page, ".timeline")).y, `${before}`);
  await diagram(page, "Secret");
  assert.deepEqual(await places(), before);
  await page.setViewportSize({ width: 1280, height: 720 });
  await diagram(page, "Ingress");
  await page.locator("#diagrams:not([open])", { hasText: "Ingress diagram" }).waitFor();
});

test("the workbench has a full terminal, and remembers resized and maximized panes", async () => {
  const opened = await play();
  const { page } = opened;
  await press(page, "Open workbench");
  await type(page, "seq 40");
  await page.locator(".terminal pre", { hasText: "40" }).waitFor();
  const { columns, rows } = await page.evaluate(terminalSize);
  assert.ok(columns >= 80 && rows >= 17, `${columns}x${rows}`);
  for (const pane of [".editor", ".stage"]) assert.ok(await page.locator(pane).isVisible(), pane);
  assert.ok(await page.locator(".editor").getByRole("button", { name: "Download", exact: true }).isVisible());
  assert.deepEqual([...(await violations(page)), ...(await faults(page))], []);

  const usual = await box(page, "#dock-terminal");
  await page.getByLabel("Resize terminal").press("ArrowUp");
  await page.mouse.move(usual.x + usual.width + 1, 300);
  await page.mouse.down();
  await page.mouse.move(usual.x + usual.width + 100, 300);
  await page.mouse.up();
  await press(page, "Maximize terminal");
  await page.reload();
  await page.locator("[data-maximized=terminal]").waitFor();
  assert.equal((await box(page, "#dock-terminal")).width, 1366);
  await press(page, "Maximize terminal");
  await page.locator(".stage").waitFor();
  const resized = await box(page, "#dock-terminal");
  assert.deepEqual([resized.width - usual.width, resized.height - usual.height], [100, 54]);
});

test("new and split terminals take the keyboard, and an incident opens with them cleared and has an inspector", async () => {
  const opened = await play();
  const { page } = opened;
  const run = async (line) => {
    await promptFocused(page);
    await page.keyboard.type(`${line}\n`);
  };
  await press(page, "Terminal");
  await run("echo first");
  await press(page, "New terminal");
  await run("echo second");
  await press(page, "Split terminal");
  await run("echo third");
  await page.locator(".terminal pre", { hasText: "third" }).waitFor();
  const output = await page.locator(".shell").evaluateAll((all) => all.map((shell) => [...shell.querySelectorAll("pre")].map((pre) => pre.textContent)));
  assert.deepEqual(output, [["first\n", "third\n"], ["second\n"]]);

  await press(page, "Inspector");
  await press(page, "Troubleshoot an incident");
  await page.locator(".workbench .lesson .prose").waitFor();
  assert.equal(await page.locator(".terminal pre").count(), 0);
  await diagram(page, "Deployment");
  await page.getByRole("treeitem", { name: /^pod default\// }).first().dispatchEvent("click");
  await page.locator(".inspector").getByRole("button", { name: "YAML" }).waitFor();
  assert.ok(await page.locator(".lesson .prose").isVisible());
  assertQuiet(opened);
});

test("a lesson starts with a full Browser pane, which is a tab above the terminal in a narrow window", async () => {
  const opened = await open("#lesson/service");
  const { page } = opened;
  await page.locator(".stage .figure").first().waitFor();
  await page.locator("#dock-browser").waitFor();
  assert.ok((await box(page, "#dock-browser")).height >= 230);

  await page.setViewportSize({ width: 1024, height: 720 });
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
  await page.locator(".inspector").getByRole("button", { name: "YAML" }).waitFor();
  assert.ok(await page.locator(".stage").isVisible());
  assert.deepEqual(await violations(page), []);
  assertQuiet(opened);
});

test("a notice expires, and rewinding removes its Undo button", async () => {
  // Collects the page's long intervals, so that only the test fires them.
  const init = () => {
    const { setInterval } = globalThis;
    globalThis.__intervals = [];
    globalThis.setInterval = (run, ms) => {
      if (ms < 20_000) return setInterval(run, ms);
      globalThis.__intervals.push(run);
      return 0;
    };
  };
  const { page } = await play("", { init });
  const toast = page.locator(".toast");
  await breakIt(page, "Unplug the scheduler");
  await toast.waitFor();
  await page.mouse.move(0, 0);
  await settled(page);
  await page.evaluate(() => globalThis.__intervals.at(-1)());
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
  await press(page, "History");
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

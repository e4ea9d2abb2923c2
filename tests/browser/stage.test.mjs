// Getting around: finding an object, its diagram, cells, zoom, files of a drawing, and what a reload keeps.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { autosaved, breakIt, diagram, diagramOption, keys, myCluster, select, transitionsEnded } from "./hands.mjs";
import { assertQuiet, close, nodesOf, openTab, play, press, type, violations, waitForOutline, web } from "./harness.mjs";
import { faults } from "./layout.mjs";

after(close);

const stage = (page, title) => page.getByRole("application", { name: new RegExp(`^${title} diagram`) });
const inspected = (page, name) => page.locator("#details").getByRole("heading", { name, exact: true }).waitFor();
const printed = (page, text) => advanceUntil(page, page.locator(".terminal pre", { hasText: text }));

/** Starts an empty cluster with these fields of the form. */
async function cluster(page, fields) {
  await myCluster(page, "New cluster");
  for (const [name, value] of Object.entries(fields)) await page.locator(`dialog [name=${name}]`).fill(value);
  await press(page, "Start empty");
  await advance(page, 0);
}

async function chooseGridOption(page, name, label) {
  await page.locator("#options > summary").click();
  await page.locator("#options").getByLabel(name).selectOption({ label });
  await page.locator("#options > summary").click();
}

async function find(page, words) {
  await page.keyboard.press("ControlOrMeta+k");
  await page.locator(".find input:focus").waitFor();
  await page.keyboard.type(words);
  await page.keyboard.press("Enter");
}

test("what is found opens its diagram, unless the stage shows it already", async () => {
  const opened = await play();
  const { page, items } = opened;
  await find(page, "node-2");
  await inspected(page, "node-2");
  await press(page, "Open diagram");
  await stage(page, "Node resources").locator('[data-key="node/node-2"]').first().waitFor();
  await find(page, "deploy web");
  await stage(page, "Deployment").locator(`[data-key="pod/default/${web(items)[0].name}"]`).dblclick();
  await stage(page, "Pod").waitFor();
  await type(page, `kubectl label pod ${web(items)[0].name} seen=yes`);
  await press(page, "Manifest");
  await page.getByText("managedFields", { exact: true }).click();
  await page.getByText("manager: kubectl-label").waitFor();
  assertQuiet(opened);
});

test("cells are picked by pointer and by keys, grouped and coloured", async () => {
  const opened = await play();
  const { page } = opened;
  await cluster(page, { nodes: "200" });
  await diagram(page, "All nodes");
  await advanceUntil(page, page.locator(".says").getByText("201 nodes are ready."));
  await chooseGridOption(page, "Color by", "memory");
  await page.locator(".cells.step1").click({ position: { x: 14, y: 14 } });
  await inspected(page, "control-plane");
  await keys(page, "ArrowRight");
  await inspected(page, "node-1");
  await keys(page, "ArrowRight");
  await stage(page, "All nodes").locator('[data-key="node/node-2"]').waitFor();
  await type(page, "kubectl create deployment shop --image=ngnix --replicas=30");
  await chooseGridOption(page, "Group", "Pods by owner");
  await advanceUntil(page, page.locator(".says").getByText("A Pod of Deployment shop can't pull its image"));
  assert.deepEqual([await faults(page), await violations(page)], [[], []]);
  assertQuiet(opened);
});

test("a pod of a crowd is read and picked by pointer, and the gap beside it is its node", async () => {
  const opened = await play("", { width: 1920, height: 1080 });
  const { page } = opened;
  await cluster(page, { nodes: "16" });
  await type(page, "kubectl create deployment many --image=nginx:1.27 --replicas=300");
  await advanceUntil(page, () => page.locator(".counts").getByText(/^3\d\d Running$/).count());
  await advanceUntil(page, page.locator(".says").getByText("The cluster matches the desired state."));
  const chips = stage(page, "Cluster").locator("g:not(:has(> .muted)) > .chips.s-ok").first();
  await chips.hover({ position: { x: 10, y: 6 } });
  const read = await chips.locator("title").textContent();
  await chips.click({ position: { x: 10, y: 6 } });
  const heading = page.locator("#details").getByRole("heading", { name: /…\w{5}$/ });
  assert.ok(read.includes((await heading.textContent()).slice(-5)), read);
  // Move across the first Pod to find the gap.
  const node = page.locator("#details").getByRole("heading", { name: /^node-\d+$/ });
  for (let x = 11; x < 60 && !(await node.isVisible()); x += 1) {
    const box = await chips.boundingBox();
    if (box) await page.mouse.click(box.x + x, box.y + 6);
    await transitionsEnded(page);
  }
  await node.waitFor();
  assertQuiet(opened);
});

test("a speed that is chosen as a new cluster starts does not stay in the list", async () => {
  const opened = await play("", { realTime: true });
  const { page } = opened;
  await myCluster(page, "New cluster");
  await page.getByRole("button", { name: "Start empty" }).evaluate(async (start) => {
    const speed = document.querySelector("#speed-menu .choice > :nth-child(3)");
    // As a busy page does, it asks for the next frame only when the model has done both.
    const { postMessage } = Worker.prototype;
    await new Promise((resolve) => {
      Worker.prototype.postMessage = function (message) {
        if (!message.Ack) return postMessage.call(this, message);
        Worker.prototype.postMessage = postMessage;
        this.addEventListener("message", ({ data }) => data.Ready && this.postMessage(message));
        resolve();
      };
    });
    speed.click();
    start.click();
  });
  await page.waitForFunction(() => document.querySelector("#speed-menu > summary").textContent === "1×");
  assertQuiet(opened);
});

test("a drawing is made larger, dragged, and fits again", async () => {
  const { page } = await play();
  const frame = stage(page, "Cluster");
  const times = (want) => page.waitForFunction((want) => {
    const { scrollWidth, clientWidth } = document.querySelector(".canvas");
    return Math.abs(scrollWidth / clientWidth - want) < 0.02;
  }, want);
  await frame.focus();
  await keys(page, "+", "+");
  await times(2);
  const before = await frame.evaluate((frame) => frame.scrollLeft);
  await page.mouse.move(1000, 300);
  await page.mouse.down();
  await page.mouse.move(900, 300, { steps: 5 });
  await page.mouse.up();
  assert.equal(await frame.evaluate((frame) => frame.scrollLeft), before + 100);
  assert.equal(await page.locator(".drawing .ring").count(), 0, "a drag selects nothing");
  await diagramOption(page, "Zoom to fit");
  await keys(page, "Escape");
  await times(1);
  await page.mouse.move(1000, 300);
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, -100);
  await times(1.25);
});

test("a drawing is saved as SVG and as PNG", async () => {
  const { page } = await play();
  await page.locator("#options > summary").click();
  for (const [words, has] of [["Save as SVG", /^<svg .*kube-apiserver/s], ["Save as PNG", /^.PNG/]]) {
    const [file] = await Promise.all([page.waitForEvent("download"), press(page, words)]);
    assert.match(readFileSync(await file.path(), "latin1"), has);
  }
});

test("after a reload the terminal shows what it showed, and its names select", async () => {
  const { page } = await play();
  await type(page, "kubectl create configmap kept");
  await printed(page, "configmap/kept created");
  await press(page, "Split terminal");
  await type(page, "echo second");
  await printed(page, "second");
  await autosaved(page, "echo second");
  await page.reload();
  await page.getByText("Your cluster is as it was last saved.").waitFor();
  await openTab(page, "Terminal");
  await printed(page, "second");
  await page.locator(".terminal").getByRole("button", { name: /kept$/ }).click();
  await stage(page, "ConfigMap").waitFor();
});

test("a new cluster has three members of etcd, and goes on without one", async () => {
  const { page } = await play();
  await cluster(page, { etcd: "3", "proxy-delay": "2s" });
  await breakIt(page, "Unplug etcd-1");
  await type(page, "sleep 4; kubectl create configmap written");
  await printed(page, "configmap/written created");
});

test("the sample starts on the cluster of the form, and the notice of it covers no pane", async () => {
  const { page } = await play();
  await type(page, "kubectl create namespace own");
  await myCluster(page, "New cluster");
  await page.locator("dialog [name=nodes]").fill("5");
  await press(page, "Start with sample app");
  await waitForOutline(page, "the sample on five nodes", (items) => nodesOf(items).length === 5 && web(items).length === 3);
  const [stage, notice] = await Promise.all([".stage", ".toast"].map((part) => page.locator(part).boundingBox()));
  assert.ok(notice.y + notice.height <= stage.y);
});

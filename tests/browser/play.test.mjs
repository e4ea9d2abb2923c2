// The Play screen as a person uses it: by pointer, by keyboard, in the terminal, in the editor, by link.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { breakIt, clock, diagram, select, setSpeed, transitionsEnded } from "./hands.mjs";
import { SIZES, faults } from "./layout.mjs";
import { alive, assertQuiet, baseUrl, close, nodesOf, open, openTab, outline, play, podsOf, press, type, waitForOutline, web } from "./harness.mjs";

after(close);

/** Diagrams with much to show in the first cluster. */
const SHOWN = ["Cluster", "Deployment", "Service", "Pod", "Namespace"];

test("nothing overlaps, is cut, scrolls or is too small at any desktop size", async () => {
  const { page } = await play();
  for (const [width, height] of SIZES.filter(([width]) => width >= 768)) {
    await page.setViewportSize({ width, height });
    await transitionsEnded(page);

    for (const view of SHOWN) {
      await diagram(page, view);
      await page.getByRole("application", { name: new RegExp(`^${view} diagram`) }).waitFor();
      await advance(page, 0.5);
      await transitionsEnded(page);
      assert.deepEqual(await faults(page), [], `${view} at ${width} by ${height}`);
      assert.deepEqual(await page.evaluate(small), [], `${view} at ${width} by ${height}: text below 12 px`);
    }
  }
});

function small() {
  const found = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { parentElement: element, data } = walker.currentNode;
    if (!data.trim() || ["SCRIPT", "STYLE", "NOSCRIPT"].includes(element.tagName)) continue;
    if (parseFloat(getComputedStyle(element).fontSize) < 12) found.push(data.trim());
  }
  return found;
}

test("a telephone shows one column that does not scroll sideways, below one line of buttons", async () => {
  const { page } = await play("", { width: 390, height: 844 });
  const header = await page.evaluate(() => document.querySelector("header").offsetHeight);
  assert.ok(header <= 48, `the header is ${header} px high`);
  const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.ok(overflow <= 0, `${overflow} px too wide`);
});

test("a link opens the same run in another browser: the same pods and the same trace", async () => {
  const { page, items, release } = await play();
  await type(page, "kubectl create deployment shared --image=nginx:1.27 --replicas=2");
  const runs = ({ name, status }) => name.startsWith("shared-") && status === "Running";
  await waitForOutline(page, "two pods of shared", (items) => podsOf(items).filter(runs).length === 2);
  await press(page, "Pause");
  await press(page, "Share");
  const link = await page.locator("#share-link").inputValue();
  assert.ok(link.startsWith(`${await baseUrl()}#1`), link);
  await release();

  const again = await open(link.slice(link.indexOf("#")));
  await again.page.getByRole("status").getByText("The state matches the original.").waitFor();
  const names = (items) => podsOf(items).map(({ namespace, name }) => `${namespace}/${name}`).sort();
  const all = names(items);
  const copy = names(await waitForOutline(again.page, "the pods of the first page", (found) => all.every((name) => names(found).includes(name))));
  assert.equal(copy.filter((name) => name.startsWith("default/shared-")).length, 2);
  assertQuiet(again);
});

test("a link to the start opens before anything was done", async () => {
  const { page, release } = await play();
  await type(page, "kubectl create deployment shared --image=nginx:1.27");
  await press(page, "Share");
  await press(page, "Embed");
  await page.getByRole("dialog").getByLabel("Timeline", { exact: true }).check();
  await page.getByLabel("From the start").click();
  await advance(page, 0);
  await page.getByText("without your commands").waitFor();
  assert.match(await page.locator("#embed-code").inputValue(), / timeline src=/);
  const link = await page.locator("#share-link").inputValue();
  await release();

  const again = await open(link.slice(link.indexOf("#")));
  const items = await waitForOutline(again.page, "the pods of web", alive);
  assert.deepEqual(podsOf(items).filter(({ name }) => name.startsWith("shared-")), []);
});

test("a damaged link shows its error above the default cluster", async () => {
  const opened = await play("#1junk");
  await opened.page.getByRole("alert").getByText("isn't an Orrery link").waitFor();
  assertQuiet(opened);
});

test("the stage is worked by keyboard while it has the focus", async () => {
  const { page } = await play();
  await page.getByRole("application").focus();
  await page.keyboard.press("ArrowRight");
  const selected = page.locator("[role=treeitem][aria-selected=true]");
  await selected.waitFor({ state: "attached" });
  assert.equal(await selected.count(), 1);
  await page.keyboard.press(" ");
  await page.getByRole("button", { name: "Resume", exact: true }).waitFor();
  await page.keyboard.press("4");
  await page.getByRole("application", { name: /^Service diagram/ }).waitFor();
  await page.keyboard.press("Escape");
  assert.equal(await selected.count(), 0);
});

test("the panels of the default cluster", async (t) => {
  const opened = await play();
  const { page, items } = opened;

  await t.test("one named tree has a distinct, named item for each node and Pod", async () => {
    const items = await outline(page);
    assert.ok(alive(items), items.join("\n"));
    assert.deepEqual(nodesOf(items).map(({ name }) => name).sort(), ["node-1", "node-2", "node-3"]);

    assert.deepEqual(items.filter((name) => name.trim() === ""), []);
    const names = podsOf(items).map(({ namespace, name }) => `${namespace}/${name}`);
    assert.deepEqual(names, [...new Set(names)]);

    const trees = page.getByRole("tree");
    assert.equal(await trees.count(), 1);
    assert.notEqual((await trees.first().getAttribute("aria-label")) ?? (await trees.first().getAttribute("aria-labelledby")), null);
    const stray = await page.locator('[role="treeitem"]:not([role="tree"] [role="treeitem"])').count();
    assert.equal(stray, 0);
  });

  await t.test("the terminal answers, its names select, and the arrows bring lines back", async () => {
    const [{ name }] = web(items);
    await type(page, "kubectl get pods");
    await page.locator(".terminal pre button", { hasText: name }).click();
    await page.getByRole("heading", { name: new RegExp(`web-…${name.slice(-5)}`) }).waitFor();
    await page.locator("#command").focus();
    await page.keyboard.press("ArrowUp");
    assert.equal(await page.locator("#command").inputValue(), "kubectl get pods");
  });

  await t.test("the Browser tab keeps a typed URL while the cluster runs, and lists the hops of a request to it", async () => {
    await openTab(page, "Browser");
    const counter = page.locator(".request-totals");
    const before = await counter.textContent();
    const field = page.getByLabel("Address", { exact: true });
    await field.fill("http://web/typed");
    await advanceUntil(page, async () => (await counter.textContent()) !== before);
    assert.equal(await field.inputValue(), "http://web/typed");

    await field.press("Enter");
    await page.locator(".traces button", { hasText: "/typed" }).click();
    const path = page.getByRole("region", { name: "Request path" });
    await path.getByText(/^404 Not Found from web-/).waitFor();
    for (const rules of await path.getByText("iptables rules", { exact: true }).all()) await rules.click();
    for (const text of [/^DNS$/, /KUBE-SERVICES/, /(?<!not )selected/, /KUBE-SVC-/]) {
      await path.locator(".hops").getByText(text).first().waitFor();
    }
  });

  await t.test("Details shows a Pod's state, causes and YAML, and deletes it", async () => {
    const [, { name }] = web(items);
    await select(page, `pod/default/${name}`);
    await page.getByText(/^The Pod is running on node-\d and is ready\.$/).waitFor();
    const causes = page.locator(".causes");
    for (const part of ["The scheduler picked", "created it from its template", "Created when the cluster was set up"]) {
      await causes.getByText(part).first().waitFor();
    }
    await press(page, "Manifest");
    await page.locator(".manifest-line", { hasText: "kind: Pod" }).waitFor();

    await press(page, "Delete");
    await waitForOutline(page, `${name} is replaced`, (items) => alive(items) && web(items).every((pod) => pod.name !== name));
  });

  await t.test("the fault menu powers off a node, and the speed menu shortens the wait for NotReady", async () => {
    await breakIt(page, "Power off node-2");
    await setSpeed(page, "16×");
    await advance(page, 0);
    const start = await clock(page);

    await advance(page, 4);
    assert.equal(Math.round((await clock(page)) - start), 64);
    await page.getByRole("treeitem", { name: /^node-2, NotReady/ }).waitFor({ state: "attached" });
  });

  assertQuiet(opened);
});

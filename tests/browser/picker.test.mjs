// Around the diagram: its bar, the picker, the summary and the options.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { chooseObject, diagram, diagramOption, keys, myCluster } from "./hands.mjs";
import { assertQuiet, close, play, press, type, violations } from "./harness.mjs";

after(close);

const shown = (page, title) => page.getByRole("application", { name: new RegExp(`^${title} diagram`) }).waitFor();
const named = (page, label) => page.locator("#diagrams > summary").getByText(label, { exact: true });
const tab = (page, name) => page.locator(".view-tabs").getByRole("button", { name, exact: true });
const canvasBox = (page) => page.locator(".stage .canvas").boundingBox();

test("the picker chooses the diagram and its object, and the tabs keep that object", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;
  assert.deepEqual(await page.locator(".view-tabs button").allTextContents(), ["Components", "Nodes"]);
  assert.equal(await page.locator(".thumbnail").filter({ visible: true }).count(), 0);

  await page.locator("#diagrams > summary").press("Enter");
  await page.locator(".gallery").waitFor();
  assert.deepEqual(await violations(page), []);
  await keys(page, "Tab", "ArrowRight", "Enter");
  await shown(page, "API server");
  await page.locator("#diagrams > summary:focus").waitFor();

  await diagram(page, "Service");
  await named(page, "Service web").waitFor();
  await page.getByRole("button", { name: "Show another object" }).click();
  await page.locator("#diagrams select:focus").waitFor();
  await keys(page, "Escape");

  await chooseObject(page, "kube-system/kube-dns");
  await tab(page, "Labels").click();
  await named(page, "Labels kube-system/kube-dns").waitFor();

  await diagram(page, "Resources");
  await tab(page, "Map").press("Enter");
  await shown(page, "Application");
  await page.locator(".view-tabs :focus", { hasText: "Map" }).waitFor();

  await diagram(page, "Object tree");
  await page.locator(".outline.open [role=treeitem]:focus").waitFor();
  assertQuiet(opened);
});

test("a kind that the cluster lacks is pale until its example is added, and the diagram stays in place", async () => {
  const opened = await play("", { width: 1920, height: 970 });
  const { page } = opened;
  const picture = page.locator(".rail").getByRole("button", { name: "DaemonSet" });
  const before = await canvasBox(page);
  assert.equal(await page.locator(".rail .lacking", { hasText: "Deployment" }).count(), 0);

  await picture.click();
  await page.getByRole("button", { name: "Add an example" }).hover();
  await page.getByText("The example adds a log agent").waitFor();
  assert.equal(await picture.getAttribute("aria-description"), "None in this cluster");
  assert.deepEqual(await canvasBox(page), before);
  assert.deepEqual(await violations(page), []);

  await press(page, "Add an example");
  await advanceUntil(page, page.locator(".rail button:not(.lacking)", { hasText: "DaemonSet" }));
  await advanceUntil(page, named(page, "DaemonSet orrery-examples/agent"));
  assert.deepEqual(await canvasBox(page), before);

  await page.setViewportSize({ width: 1699, height: 970 });
  await page.locator(".rail").waitFor({ state: "detached" });
  assertQuiet(opened);
});

test("a problem marks its diagram, and a long summary opens it in Details without moving the diagram", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;
  const name = "a-deployment-with-a-name-that-fills-a-line";
  const before = await canvasBox(page);

  await type(page, `kubectl create deployment ${name} --image=ngnix`);
  const summary = page.locator(".says button", { hasText: "can't pull its image" });
  await advanceUntil(page, summary);
  assert.ok(await summary.locator("span").evaluate((span) => span.scrollHeight <= span.clientHeight + 2));

  await page.locator("#diagrams > summary").click();
  await page.locator(".gallery").waitFor();
  assert.deepEqual(await page.locator(".gallery button:has(> .symbol)").allTextContents(), ["Deployment"]);
  await keys(page, "Escape");

  await summary.click();
  await page.locator("#details").getByText(name).first().waitFor();
  assert.deepEqual(await canvasBox(page), before);
  assertQuiet(opened);
});

test("while a view has the window, its bar restores the terminal", async () => {
  const { page } = await play();
  const restore = page.locator(".diagram-bar").getByRole("button", { name: "Expand diagram", pressed: true });
  const terminal = page.locator("#dock-terminal");

  for (const expand of [() => diagramOption(page, "Expand diagram"), () => diagram(page, "Resilience test")]) {
    await expand();
    await terminal.waitFor({ state: "hidden" });
    await restore.click();
    await terminal.waitFor();
  }
});

test("after helm install, Labels no longer shows the kubernetes Service", async () => {
  const { page } = await play();
  await myCluster(page, "New cluster");
  await press(page, "Start empty");
  await advance(page, 1);
  await diagram(page, "Service");
  await named(page, "Service kubernetes").waitFor();
  await tab(page, "Labels").click();
  await named(page, "Labels kubernetes").waitFor();
  await diagram(page, "Cluster");

  await type(page, "helm create blog; helm install blog ./blog");
  await advance(page, 5);
  // No Service is related to this subject, so it can't lead Labels to the release.
  await type(page, "kubectl create configmap unrelated");
  await advance(page, 5);

  await diagram(page, "Labels");
  await named(page, "Labels blog").waitFor();
});

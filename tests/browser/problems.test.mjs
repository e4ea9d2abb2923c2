// The problems and the selected object in Details, and the Resources table.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { diagram, inDetails } from "./hands.mjs";
import { apply, assertQuiet, close, open, openTab, play, press, type, violations } from "./harness.mjs";

after(close);

/** Gives the `web` Pods an image that doesn't exist, and waits for the count on the Details tab. */
async function mistypeImage(page) {
  await type(page, "kubectl set image deployment/web *=ngnix:1.27");
  await advanceUntil(page, page.locator(".tab-bar .problem-count"), { stepSeconds: 2 });
}

test("a fault opens nothing, is listed with its cause, and is gone once it's fixed", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;
  await mistypeImage(page);
  assert.ok(await page.locator("#details").isHidden());

  await openTab(page, "Details");
  const problem = page.locator(".problem-card");
  await problem.getByText("The image ngnix:1.27 can't be pulled.").waitFor();
  assert.deepEqual(await violations(page), []);

  // The Pod diagram opens on the failing Pod, although it isn't the first one.
  await diagram(page, "Pod");
  await page.locator(".stage svg.drawing text", { hasText: "ngnix:1.27" }).first().waitFor();

  await problem.getByRole("heading", { name: "ImagePullBackOff" }).getByRole("button").click();
  await page.locator("#details .inputs").getByText("ngnix:1.27").waitFor();
  assert.deepEqual(await violations(page), []);
  const [pane, links] = await Promise.all(["#details", "#details .links-and-actions"].map((it) => page.locator(it).boundingBox()));
  assert.ok(links.y + links.height <= pane.y + pane.height, "the cause, the repair and the links need scrolling");

  await press(page, "Find root cause");
  await page.locator(".written").getByText(/^Confirmed: /).waitFor();
  await page.waitForFunction(() => {
    const [heading, body] = [".written > .lead", "#details-page"].map((it) => document.querySelector(it)?.getBoundingClientRect());
    return heading && body && heading.top >= body.top - 1;
  });
  await page.locator("#details .repairs .primary").click();
  await press(page, "Back to the problems");
  await advanceUntil(page, page.getByRole("heading", { name: "No problems" }));
  assertQuiet(opened);
});

test("the root cause opens the kubelet at the step that failed", async () => {
  const opened = await play();
  const { page } = opened;
  await mistypeImage(page);
  await inDetails(page, "ImagePullBackOff");
  await press(page, "Find root cause");

  await page.locator(".written").getByRole("button", { name: "Show the decision" }).last().click();
  await page.locator(".stage .canvas").getByText(/kubelet/).first().waitFor();
  await page.locator(".says").getByText("The kubelet can't get the image").waitFor();
  assertQuiet(opened);
});

test("the cluster's events are filtered, and lead to their object and its time", async () => {
  const opened = await play();
  const { page } = opened;
  await mistypeImage(page);
  await inDetails(page, "Events");
  await page.getByLabel("Filter the events").selectOption("Warnings");
  await page.locator(".events li:not(.warning)").first().waitFor({ state: "detached" });
  assert.deepEqual(await violations(page), []);

  await page.locator(".events li button", { hasText: "Failed to pull" }).first().click();
  await page.locator(".desk.past").waitFor();
  await page.locator("#details").getByRole("heading", { name: /^web-…/ }).waitFor();
  await page.locator(".events li", { hasText: "Successfully assigned" }).waitFor();
  assertQuiet(opened);
});

test("a Service leads to the requests, and a deleted object keeps its manifest", async () => {
  const opened = await play();
  const { page } = opened;
  await diagram(page, "Service");
  await inDetails(page, "Service web");
  await inDetails(page, "Requests");
  await page.locator("#dock-browser").waitFor();

  await inDetails(page, "Delete");
  await advanceUntil(page, page.locator(".details-heading").getByText("Deleted"));
  await inDetails(page, "Manifest");
  await page.locator(".manifest-section pre", { hasText: "kind: Service" }).waitFor();
  assertQuiet(opened);
});

test("Resources filters, sorts and scrolls by keyboard, and renders only some rows", async () => {
  const opened = await play();
  const { page } = opened;
  const configMap = (i) => `{apiVersion: v1, kind: ConfigMap, metadata: {name: c-${i}, labels: {odd: "${i % 2}"}}}`;
  await apply(page, `{apiVersion: v1, kind: List, items: [${Array.from({ length: 200 }, (_, i) => configMap(i))}]}`);
  await diagram(page, "Resources");
  await page.getByRole("button", { name: /^ConfigMap \d+$/ }).click();
  await page.locator(".resources").getByLabel("Labels").fill("odd");
  await advanceUntil(page, page.getByText("200 objects", { exact: true }));
  const grid = page.getByRole("grid", { name: "ConfigMap" });
  assert.ok((await grid.getByRole("row").count()) < 100);

  await grid.getByRole("button", { name: "Name", exact: true }).press("Enter");
  await grid.press("End");
  await grid.locator("tr.active", { hasText: "c-199" }).waitFor();
  await grid.press("Enter");
  await page.locator("#details").getByRole("heading", { name: "c-199", exact: true }).waitFor();
  assert.deepEqual(await violations(page), []);

  await page.locator(".resources").getByLabel("Labels").fill("odd in");
  await page.getByRole("alert").getByText("The label selector isn't valid").waitFor();
  await page.keyboard.press("ControlOrMeta+k");
  await page.getByRole("combobox", { name: "Name, kind, label or status" }).fill("cm odd=1");
  await press(page, "List the ConfigMap matches in Resources");
  await page.getByText("100 objects", { exact: true }).waitFor();
  assertQuiet(opened);
});

test('"+N more" opens the table of what the diagram leaves out', async () => {
  const opened = await play();
  const { page } = opened;
  await type(page, "for n in $(seq 12); do kubectl create service externalname s$n --external-name=example.com; done");
  await advanceUntil(page, page.locator(".terminal pre", { hasText: "service/s12 created" }));
  await page.locator(".stage .figure", { hasText: /^\+\d+ more$/ }).last().click();
  await page.getByRole("grid", { name: "Service" }).getByText("s12", { exact: true }).waitFor({ state: "attached" });
  assertQuiet(opened);
});

test("an incident doesn't give away its diagnosis", async () => {
  const { page } = await open("#lesson/quota-blocks-pods");
  await page.locator(".says").getByText("The summary is hidden in this step.").waitFor();
  await openTab(page, "Details");
  await page.locator(".problems").getByText("Explanations are off in this step").waitFor();
  assert.equal(await page.locator(".problem-card, .problem-count, .view-tabs .symbol").count(), 0);
});

// @ts-check
// A locked exam shows symptoms, but no diagram or panel names the cause. `session` checks the diagrams of the other tasks.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance } from "./clock.mjs";
import { diagram, door } from "./hands.mjs";
import { assertQuiet, close, open, openTab, press, type } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

/** How Orrery words a selector that matches nothing, a wrong targetPort, and the rule that rejects a request. */
const CAUSE = /(no Pod matches|matches no Pod|selects no Pods|but the Pods have|n't match|not selected|wrong targetPort|listens? on|-j REJECT).{0,60}/i;
const OFF = "Explanations are off during an exam.";

/**
 * Searches the markup, so that tooltips, hidden panes and text for screen readers count too.
 * @param {Page} page
 */
async function findCause(page) {
  await advance(page, 0);
  const markup = await page.locator("body").evaluate((body) => {
    // "Break something" describes the same possible faults for every Service, healthy or not.
    return body.innerHTML.replace(body.querySelector("#faults")?.innerHTML ?? "", "");
  });
  return CAUSE.exec(markup)?.[0];
}

test("no diagram or panel of a locked exam names the cause", async () => {
  const opened = await open("#class/no-hints/no-solution/exam/15/exam-fix-service");
  const { page } = opened;
  const check = async (/** @type {string} */ place) => assert.equal(await findCause(page), undefined, place);
  await page.locator("#pupil").fill("Student 1");
  await page.keyboard.press("Enter");
  await press(page, "Start exam");
  const task = await page.locator(".lesson .prose", { hasText: "Requests to the Service" }).innerText();
  const [, name, namespace] = /Service (\S+) in the namespace (\S+)/.exec(task) ?? [];
  const service = `service/${namespace}/${name}`;
  const url = `http://${name}.${namespace}/`;

  await type(page, `kubectl exec client -- wget -qO- ${url}`);
  await advance(page, 2);
  await openTab(page, "Browser");
  await page.getByLabel("Address", { exact: true }).fill(url);
  await page.keyboard.press("Enter");
  await page.locator(".browser-message").getByText(/refused/i).waitFor();
  await check("Browser");
  await openTab(page, "Details");
  await check("Problems");

  await press(page, "Diagram");
  await diagram(page, "Service");
  await page.locator(`.stage [data-key="${service}"]`).first().click();
  await page.locator(".stage svg text", { hasText: "No endpoints" }).first().waitFor();
  await check("the selected Service");
  for (const tab of ["Manifest", "Events"]) {
    await press(page, tab);
    await check(tab);
  }
  assert.equal(await page.locator("#details button.value").count(), 0);

  await press(page, "Diagram");
  await page.locator("#diagrams > summary").click();
  const entries = page.locator("#diagrams .gallery button");
  await entries.first().waitFor();
  const titles = await entries.filter({ hasNotText: "Object tree" }).allInnerTexts();
  await page.locator("#diagrams > summary").click();
  const withheld = [];
  for (const title of titles) {
    await diagram(page, title);
    await check(title);
    if (await page.locator(".stage").getByText(OFF).count()) withheld.push(title);
  }
  assert.deepEqual(withheld, [
    "API server", "Controller manager", "Scheduler", "Cloud controller manager", "etcd", "kubelet", "kube-proxy",
    "Labels", "Network policies", "Request path", "Resilience test",
  ]);

  await diagram(page, "Service");
  // Right after a click, the key would go to the terminal.
  await page.keyboard.press("Tab");
  await page.locator(".stage .canvas").press("n");
  await page.locator(".toast", { hasText: OFF }).waitFor();
  await check("Follow");

  // Play has the panels that the workbench lacks.
  await door(page, "Playground");
  await openTab(page, "Details");
  await press(page, "Events");
  await check("Events");
  for (const tab of ["History", "Browser"]) {
    await openTab(page, tab);
    await check(tab);
  }
  await page.locator(".traces").getByText(/refused/).first().click();
  await page.locator(".request-path").waitFor();
  assert.equal(await page.locator(".hops li, button.follow").count(), 0);

  await page.keyboard.press("Control+k");
  await page.locator("[aria-controls=hits]").fill(name);
  await page.locator("#hits").getByText(`Service in ${namespace}`).first().waitFor();
  await check("Find");
  assertQuiet(opened);
});

test("outside an exam, the same search finds the cause", async () => {
  const { page } = await open();
  await type(page, "kubectl set selector service web app=webs");
  await diagram(page, "Service");
  await advance(page, 5);
  assert.ok(await findCause(page));
});

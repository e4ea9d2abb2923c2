// @ts-check
// The wiring of the diagrams that open a component. The `session` crate's `inside` tests check what they show.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { diagram, diagramOption, select, transitionsEnded } from "./hands.mjs";
import { assertQuiet, close, open, play, type, violations } from "./harness.mjs";
import { faults } from "./layout.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

/**
 * @param {Page} page
 * @param {string | RegExp} name
 */
const button = (page, name) => page.getByRole("button", { name }).filter({ visible: true }).first();

/**
 * Advances the clock until the strip marks a component as open.
 * @param {Page} page
 * @param {string} title
 */
const isOpen = (page, title) => advanceUntil(page, page.locator(".stage .drawing .text-on-accent", { hasText: title }).first());

/**
 * Clicks a component in the Cluster diagram.
 * @param {Page} page
 * @param {string} name
 */
const clickComponent = (page, name) => page.locator(`.stage .figure[data-key="part/${name}"]`).first().dispatchEvent("click");

/**
 * Returns the text in the diagram.
 * @param {Page} page
 */
const description = async (page) => (await page.locator(".stage .drawing text").allTextContents()).join("\n");

test("a click opens a component, the strip opens the others, and Escape returns", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;

  await clickComponent(page, "kube-scheduler");
  await isOpen(page, "Scheduler");

  for (const title of ["API server", "etcd", "Controller manager", "kubelet", "kube-proxy"]) {
    await button(page, `Open: ${title}`).click();
    await isOpen(page, title.split(" ")[0]);
    await transitionsEnded(page);
    assert.deepEqual(await faults(page), [], title);
    assert.deepEqual(await violations(page), [], title);
  }

  await page.keyboard.press("Escape");
  await advanceUntil(page, page.locator('.stage .figure[data-key="part/kube-controller-manager"]'));
  assertQuiet(opened);
});

test("Details opens a component, and a table is its text alternative", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;

  await select(page, "part/kube-scheduler");
  await button(page, "Open diagram").click();
  await isOpen(page, "Scheduler");

  await diagramOption(page, "Show as table");
  await page.locator(".stage table").getByRole("cell", { name: "Untolerated taint", exact: true }).waitFor();
  assertQuiet(opened);
});

test("the buttons and the arrow keys step through decisions, and Unplug stops the component", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;
  await type(page, "kubectl run first --image=nginx:1.27 && sleep 2 && kubectl run second --image=nginx:1.27");
  await advance(page, 5);
  /** @param {string} pod */
  const shows = (pod) => advanceUntil(page, async () => (await description(page)).includes(pod));

  await clickComponent(page, "kube-scheduler");
  await shows("second");
  await button(page, "Previous decision").click();
  await shows("first");
  await page.locator(".stage .canvas").focus();
  await page.keyboard.press("ArrowRight");
  await shows("second");

  await button(page, /^Unplug/).click();
  await advanceUntil(page, button(page, /^Plug in/));
  assertQuiet(opened);
});

test("a slider previews without running, and Enter runs its command", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;
  await clickComponent(page, "kube-controller-manager");
  const slider = page.locator(".handle-slider");
  await advanceUntil(page, slider);
  const before = await description(page);
  const output = page.getByText("deployment.apps/web scaled").filter({ visible: true });

  await slider.focus();
  await page.keyboard.press("ArrowRight");
  await advanceUntil(page, async () => (await description(page)) !== before);
  assert.equal(await output.count(), 0);

  await page.keyboard.press("Enter");
  await advanceUntil(page, output);
  assertQuiet(opened);
});

test("a refusal, a failed request and a Pending Pod lead to their decisions", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;
  /** @param {string} name */
  const click = async (name) => {
    await advanceUntil(page, button(page, name));
    await button(page, name).click();
  };

  await type(page, "kubectl get pods --as=student");
  await click("Show the rejection");
  await isOpen(page, "API server");
  assert.match(await description(page), /student/);

  await type(page, "kubectl exec deployment/web -- curl -s http://wbe");
  await click("Show the path");
  await advanceUntil(page, async () => (await description(page)).includes("wbe"));

  await type(page, `kubectl run picky --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`);
  await type(page, "kubectl run other --image=nginx:1.27");
  await diagram(page, "Cluster");
  await advanceUntil(page, page.locator('.stage .figure[data-key="pod/default/other"]'));
  await select(page, "pod/default/picky");
  await click("Show the scheduler's decision");
  await isOpen(page, "Scheduler");
  assert.match(await description(page), /picky/);
  await page.locator(".stage .canvas:focus").waitFor();
  await page.keyboard.press("Escape");
  await button(page, "Show the scheduler's decision").waitFor({ state: "hidden" });
  await page.keyboard.press("Escape");
  await page.getByRole("application", { name: /^Cluster diagram/ }).waitFor();
  assertQuiet(opened);
});

test("a click on a component answers an open prediction, and opens it afterward", async () => {
  const opened = await open("#lesson/cluster", { height: 650 });
  const { page } = opened;
  await advanceUntil(page, page.locator(".predict button").first());

  await clickComponent(page, "kube-apiserver");
  await page.locator(".predict .primary").click();
  await advanceUntil(page, async () => (await page.locator(".predict button").count()) === 0);

  await clickComponent(page, "kube-apiserver");
  await isOpen(page, "API server");
  assertQuiet(opened);
});

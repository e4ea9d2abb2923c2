// @ts-check
// The wiring of handles to the mouse, a finger and the keyboard. The `session` crate's `handles` tests check each command.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { diagram, settled } from "./hands.mjs";
import { assertQuiet, close, openTab, play, type, violations } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

/**
 * Returns the button of the first handle with this accessible name.
 * @param {Page} page
 * @param {string | RegExp} name
 */
const handle = (page, name) => page.locator(".handles").getByRole("button", { name }).first();

/** @param {Page} page */
const preview = (page) => page.locator("#handle-preview");

/**
 * Advances the clock until the diagram has a text.
 * @param {Page} page
 * @param {string} text
 */
const drawn = (page, text) => advanceUntil(page, page.locator(".stage .drawing text", { hasText: text }).first());

/**
 * Returns the center of an element.
 * @param {import("playwright-core").Locator} element
 */
async function center(element) {
  const box = await element.boundingBox();
  assert.ok(box);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

test("hovering previews a command, a click runs it, and Undo takes it back", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;
  await diagram(page, "Deployment");

  await handle(page, "Add a replica to web").hover();
  assert.equal(await preview(page).textContent(), "kubectl scale deployment/web --replicas=4");
  assert.deepEqual(await violations(page), []);

  await handle(page, "Add a replica to web").click();
  await drawn(page, "4 of 4 ready");
  await page.getByText("deployment.apps/web scaled").filter({ visible: true }).waitFor();

  await page.getByRole("button", { name: /^Undo/ }).first().click();
  await drawn(page, "3 of 3 ready");
  assertQuiet(opened);
});

test("the keyboard reaches handles, edits a value and cancels", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;
  await diagram(page, "Deployment");

  await handle(page, "Add a replica to web").focus();
  await page.keyboard.press("Tab");
  await preview(page).getByText("kubectl set image deployment/web nginx=nginx").waitFor();
  await page.keyboard.press("Escape");
  await preview(page).waitFor({ state: "detached" });

  // The typed letters include the diagram's own shortcuts.
  await page.keyboard.press("Enter");
  await page.locator(".handle-preview input:focus").waitFor();
  await page.keyboard.type("httpd 2");
  await preview(page).getByText("Type one word").waitFor();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Backspace");
  await page.keyboard.press("Backspace");
  await page.keyboard.type(":2.4");
  await preview(page).getByText("kubectl set image deployment/web nginx=httpd:2.4").waitFor();
  assert.deepEqual(await violations(page), []);

  await page.keyboard.press("Enter");
  await drawn(page, "Revision 2");
  assert.equal(await page.locator(":focus").getAttribute("aria-label"), "Change the image of nginx");
  assertQuiet(opened);
});

test("the keyboard reaches the fix that a diagram offers", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;
  await diagram(page, "Service");
  await type(page, "kubectl set selector service web app=wbe");
  const fix = page.locator(".stage").getByRole("button", { name: "Match the Pods' labels" });
  await advanceUntil(page, fix);

  await fix.press("Enter");
  await page.locator(".stage [role=application]:focus").waitFor();
  await advance(page, 2);
  await fix.waitFor({ state: "detached" });
  assertQuiet(opened);
});

test("a first tap previews and a second runs", async () => {
  const opened = await play("", { width: 390, height: 844, fresh: true });
  const { page } = opened;
  await diagram(page, "Deployment");

  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Emulation.setTouchEmulationEnabled", { enabled: true });
  await settled(page);
  // The knob is 28 px wide, and its target 44.
  const { x, y } = await center(handle(page, "Add a replica to web"));
  const tap = async (point = { x: x - 20, y }) => {
    await devtools.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [point] });
    await devtools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  };

  await tap();
  await preview(page).waitFor();
  await advance(page, 2);
  assert.equal(await preview(page).textContent(), "kubectl scale deployment/web --replicas=4", "nothing has run");

  await tap();
  await drawn(page, "4 of 4 ready");
  assert.equal(await preview(page).count(), 0, "no preview covers the result");

  await tap();
  await preview(page).waitFor();
  await tap(await center(preview(page)));
  await drawn(page, "5 of 5 ready");
  assert.equal(await preview(page).count(), 0, "tapping the preview runs it too");
  assertQuiet(opened);
});

test("a handle names its namespace when the terminal is in another", async () => {
  const { page } = await play();
  await type(page, "kubectl config set-context --current --namespace=kube-system");
  await diagram(page, "Deployment");

  await handle(page, "Add a replica to web").focus();
  await advanceUntil(page, preview(page).getByText("--replicas=4 -n default"));
});

test("dragging a chip off removes its label", async () => {
  const { page } = await play("", { height: 650 });
  await diagram(page, "Labels");

  const { x, y } = await center(page.locator(".handle-chip").first());
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 10, y + 70, { steps: 3 });
  await preview(page).getByText(/^kubectl label pod web-\S+ app-$/).waitFor();
  await page.mouse.up();

  await advanceUntil(page, page.getByText(/pod\/web-\S+ unlabeled/).filter({ visible: true }));
});

test("on a narrow screen, a handle's field, buttons and command are in view", async () => {
  const { page } = await play();
  await diagram(page, "Deployment");
  await page.setViewportSize({ width: 320, height: 664 });
  await openTab(page, "Diagram");
  await settled(page);

  await handle(page, /image/).click();
  const form = page.locator(".handle-preview.editing");
  const [bubble, canvas] = await Promise.all([form.boundingBox(), page.locator(".stage .canvas").boundingBox()]);
  assert.ok(bubble && canvas);
  assert.ok(bubble.x >= canvas.x && bubble.x + bubble.width <= canvas.x + canvas.width, "the bubble is inside the canvas");
  assert.equal(await form.evaluate((element) => element.scrollWidth - element.clientWidth), 0, "nothing sticks out of it");
});

test("a node shows Cordon while it's pointed at, focused or selected, and a click unfolds its system Pods", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;
  const cordons = page.locator(".stage .drawing text:visible", { hasText: "Cordon" });
  const node = page.locator('.stage [data-key="node/node-2"]');
  await advanceUntil(page, handle(page, "Cordon node-2"));
  assert.equal(await cordons.count(), 0);

  await page.locator('.stage [data-key="part/kubelet/node-2"]').hover();
  await node.getByText("Cordon").waitFor();
  assert.equal(await cordons.count(), 1);
  await page.mouse.move(0, 0);
  await cordons.waitFor({ state: "hidden" });

  await handle(page, "Cordon node-2").focus();
  await node.getByText("Cordon").waitFor();

  const dns = page.locator('.stage [data-key^="pod/kube-system/coredns"]');
  assert.equal(await dns.count(), 0);
  await handle(page, "1 system Pod on node-1").click();
  await dns.first().waitFor();
  await page.keyboard.press("Enter");
  await dns.first().waitFor({ state: "detached" });

  await node.getByText("node-2").click();
  await page.mouse.move(0, 0);
  await node.getByText("Cordon").waitFor();
  assert.deepEqual(await violations(page), []);
  await assertQuiet(opened);
});

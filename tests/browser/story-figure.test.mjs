// @ts-check
// The wiring of a teacher's own story: in a bare figure, in its replay link and in Present mode.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { drop } from "./hands.mjs";
import { baseUrl, close, newProfile, play } from "./harness.mjs";

after(close);

const FILE = `apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: tea, title: Tea}
cluster: {nodes: 1}
view: {diagram: deployment, focus: deployment/tea}
scene:
  steps:
  - text: One Pod runs.
    run: kubectl create deployment tea --image=nginx
    checks: [{expect: {kind: Deployment, metadata: {name: tea}, status: {readyReplicas: 1}}}]
    handles: [replicas deployment/*]
    output: true
    goal:
      text: Run two Pods.
      checks: [{expect: {kind: Deployment, metadata: {name: tea}, status: {readyReplicas: 2}}}]
      solution: kubectl scale deployment tea --replicas=2
  - text: Two Pods run.
    goal:
      text: Wait for a job.
      buttons: [{text: Start, run: "kubectl run slow --image=busybox:1.36 --restart=Never -- sleep 200"}]
      checks: [{expect: {kind: Pod, metadata: {name: slow}, status: {phase: Succeeded}}}]
      hints: [{when: {expect: {kind: Pod, metadata: {name: slow}}}, text: It sleeps., speed: 30}]
  - text: That was it.
    view: {diagram: pod, focus: pod/slow}
`;

/** Returns the story's address, and a page with a real clock. @param {import("node:test").TestContext} t */
async function openPage(t, options = {}) {
  const { page: author } = await play();
  await drop(author, { "tea.yaml": FILE });
  await author.waitForURL(/#scene\//);
  const address = new URL(author.url()).hash;
  await author.context().close();

  const context = await newProfile({ realTime: true, ...options });
  t.after(() => context.close());
  return { page: await context.newPage(), address };
}

test("a bare story acts on one tap, shows its clock running ahead, and has a link that replays it", async (t) => {
  const { page, address } = await openPage(t, { viewport: { width: 390, height: 664 }, hasTouch: true });
  const article = `${await baseUrl()}article.html`;
  const body = `<!doctype html><script type="module" src="embed/orrery.js"></script>
    <orrery-cluster bare live src="${address}" style="height: 330px"><p id="picture">A still</p></orrery-cluster>`;
  await page.route(article, (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(article);
  await page.locator("#picture").waitFor({ state: "hidden" });
  const figure = page.locator("orrery-cluster");
  const frame = page.frameLocator("iframe");

  assert.equal(await frame.locator(".handle").count(), 2);
  await frame.getByRole("button", { name: "Add a replica to tea" }).tap();
  await frame.locator(".stage-card").filter({ hasText: "scaled" }).waitFor();
  assert.equal(await frame.locator(".handle-preview, #close-output").count(), 0);

  await figure.evaluate((/** @type {any} */ figure) => figure.showMe("2"));
  await frame.getByText("Clock running ahead").waitFor();
  assert.equal(await frame.locator(".handle").count(), 0);
  await frame.getByText("Clock running ahead").waitFor({ state: "hidden" });

  await page.goto(await figure.evaluate((/** @type {any} */ figure) => figure.link({ from: "2" })));
  const clock = page.locator("output.time").first();
  await clock.filter({ hasText: /^0?0:[23]\d/ }).waitFor();
  await clock.filter({ hasNotText: (await clock.textContent()) ?? "" }).waitFor();
});

test("in Present mode, Next does a story's goal, and Back takes it back", async (t) => {
  const { page, address } = await openPage(t);
  await page.goto(`${await baseUrl()}${address}`);
  const waitForStage = async (/** @type {string} */ sentence, /** @type {string} */ status) => {
    await page.locator("#told").filter({ hasText: sentence }).waitFor();
    await page.locator(".canvas:not(.locked)").filter({ hasText: status }).waitFor();
  };

  await waitForStage("One Pod runs.", "1 of 1 ready");
  await page.locator("#next-hop").click();
  await waitForStage("Two Pods run.", "2 of 2 ready");
  await page.locator("#last-hop").click();
  await waitForStage("One Pod runs.", "1 of 1 ready");
});

test("in Present mode, a goal has its buttons and its replies", async (t) => {
  const { page, address } = await openPage(t);
  await page.goto(`${await baseUrl()}${address}`);
  const waitForSentence = (/** @type {string} */ text) => page.locator("#told").filter({ hasText: text }).waitFor();

  await waitForSentence("Your goal: Run two Pods.");
  await page.getByRole("button", { name: "Show me" }).click();
  await waitForSentence("Done: Run two Pods.");

  await page.locator("#next-hop").click();
  await page.getByRole("button", { name: "Start", exact: true }).click();
  await waitForSentence("It sleeps.");
});

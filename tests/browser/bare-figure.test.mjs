// @ts-check
// The wiring of a bare figure: its stages, its task and a queued handle, with a teacher's own scene.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { drop } from "./hands.mjs";
import { baseUrl, close, newProfile, play } from "./harness.mjs";

after(close);

const FILE = `apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: tea}
cluster: {nodes: 1}
view: {diagram: deployment, focus: deployment/tea}
scene:
  steps:
  - {text: A Pod starts., run: kubectl create deployment tea --image=nginx}
  - {text: Another one starts., run: kubectl scale deployment tea --replicas=2}
  chapter:
    task:
      text: Run three Pods.
      checks: [{expect: {kind: Deployment, spec: {replicas: 3}}}]
`;

/** Opens an article whose figure hasn't started. */
async function article() {
  const { page: author } = await play();
  await drop(author, { "tea.yaml": FILE });
  await author.waitForURL(/#scene\//);

  const context = await newProfile({ realTime: true });
  const page = await context.newPage();
  const address = `${await baseUrl()}article.html`;
  const body = `<!doctype html><script type="module" src="embed/orrery.js"></script>
    <orrery-cluster bare src="${new URL(author.url()).hash}" style="height: 520px"><p id="picture">A still</p></orrery-cluster>`;
  await page.route(address, (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(address);
  return page;
}

test("a bare figure opens the last stage that was asked for, and reports its task", async () => {
  const page = await article();
  const figure = page.locator("orrery-cluster");
  const command = page.frameLocator("iframe").locator(".present-last code");
  await page.locator("#picture").waitFor();

  const refusal = await figure.evaluate((/** @type {any} */ figure) => {
    const pressed = figure.press("Add a replica to tea").catch(String);
    figure.go("2", { play: true });
    return pressed;
  });
  assert.match(refusal, /another stage/);
  await page.locator("#picture").waitFor({ state: "hidden" });
  await command.filter({ hasText: "--replicas=2" }).waitFor();
  assert.equal(await page.evaluate(() => document.activeElement?.localName), "body");

  await figure.evaluate(async (/** @type {any} */ figure) => {
    figure.addEventListener("task", (/** @type {CustomEvent} */ { detail }) => (figure.dataset.passed = detail.passed));
    for (const stage of ["1", "2", "task"]) figure.go(stage);
    await figure.press("Add a replica to tea");
  });
  await page.locator("[data-passed=true]").waitFor();

  await figure.evaluate((/** @type {any} */ figure) => figure.go("task"));
  await page.locator("[data-passed=false]").waitFor();
  await figure.evaluate((figure) => figure.setAttribute("stage", "1"));
  await command.filter({ hasText: "create deployment" }).waitFor();
});

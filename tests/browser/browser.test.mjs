// The Browser tab, Present mode's controls and the guide for a first visit.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { diagram, help, keys, present, tabTo } from "./hands.mjs";
import { assertQuiet, close, openTab, play, press, type, violations, waitForOutline, web } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

/** Enough virtual time for new Pods to become ready. */
const STARTUP_SECONDS = 60;

/** @param {Page} page */
const site = (page) => page.frameLocator(".browser-page");

/**
 * Like `assertQuiet`, but ignores the listeners that Playwright adds to the frame, which its sandbox blocks on each click.
 * @param {{ errors: string[], foreign: string[] }} opened
 */
const assertSiteQuiet = ({ errors, foreign }) =>
  assertQuiet({ errors: errors.filter((error) => !error.startsWith("Blocked script execution in 'about:srcdoc'")), foreign });

/**
 * Enters an address in the Browser tab.
 * @param {Page} page
 * @param {string} address
 */
async function visit(page, address) {
  await openTab(page, "Browser");
  await page.getByLabel("Address", { exact: true }).fill(address);
  await keys(page, "Enter");
}

test("the demo application takes an order, and its error page leads to Follow", async () => {
  const opened = await play();
  const { page } = opened;
  await openTab(page, "Browser");
  await press(page, "Deploy the demo application");
  await advance(page, STARTUP_SECONDS);
  await site(page).getByText("Orders: 0").waitFor();
  await site(page).getByText("Order now").click();
  await site(page).getByText("Orders: 1").waitFor();
  assert.equal(await site(page).locator("body").evaluate((body) => getComputedStyle(body).backgroundColor), "rgb(248, 241, 230)");
  await diagram(page, "Application");
  await page.locator('.stage [data-key="service/default/web"]').first().dispatchEvent("click");
  await press(page, "Open");
  await site(page).getByText("Welcome to nginx!").waitFor();
  await page.locator(".browser-status", { hasText: /200 OK.*web-.*on node-/ }).waitFor();
  await visit(page, "wbe");
  await page.getByText("Cluster DNS has no address for wbe").waitFor();
  assert.deepEqual(await violations(page), []);
  await page.locator(".browser-status .follow").click();
  await page.locator("#told", { hasText: "requests http://wbe/" }).waitFor();
  assertSiteQuiet(opened);
});

test("one list has the requests of the tab and of the terminal, and a selection limits it", async () => {
  const { page } = await play();
  const rows = page.locator(".traces button");
  await type(page, "kubectl create deployment api --image=nginx; kubectl expose deployment api --port=80 --target-port=8080");
  await advance(page, STARTUP_SECONDS);
  await type(page, "kubectl exec deploy/client -- wget -qO- api");
  await advance(page, 2);
  await visit(page, "web");
  await site(page).getByText("Welcome to nginx!").waitFor();
  assert.match((await rows.allTextContents()).join("\n"), /^.*web.*200 OK.*\n.*api.*refused.*$/);

  await page.locator('.stage [data-key="service/default/api"]').first().dispatchEvent("click");
  await openTab(page, "Browser");
  await rows.filter({ hasText: "200 OK" }).waitFor({ state: "detached" });
  await rows.click();
  await page.locator(".hops").getByText("dropped").waitFor();
  const [hop, path] = await Promise.all([".hops > .dropped", ".request-path"].map((selector) => page.locator(selector).boundingBox()));
  assert.ok(hop.y + hop.height <= path.y + path.height, "the hop that dropped the request is in sight");
  assert.deepEqual(await violations(page), []);

  await page.getByLabel("Only api").uncheck();
  await rows.filter({ hasText: "200 OK" }).waitFor();
  await page.locator(".request-path .follow").click();
  await page.getByRole("application", { name: /^Request path diagram/ }).waitFor();
  await press(page, "Close the path");
  await site(page).getByText("Welcome to nginx!").waitFor();
});

test("the address bar shows the page's address, even if that hasn't changed", async () => {
  const { page } = await play();
  for (const address of ["web", "WEB"]) {
    await visit(page, address);
    await page.waitForFunction(() => document.querySelector(".browser-address input").value === "http://web/");
  }
});

test("a phone shows the whole explanation of a refused request, below the page", async () => {
  const { page } = await play();
  const spec = {
    volumes: [{ name: "site", configMap: { name: "page", defaultMode: 0o400 } }],
    containers: [{ name: "site", image: "nginx:1.27", volumeMounts: [{ name: "site", mountPath: "/usr/share/nginx/html" }] }],
  };
  await type(page, "kubectl create configmap page --from-literal=index.html=hi");
  await type(page, `kubectl run site --image=nginx:1.27 --port=80 --expose --overrides='${JSON.stringify({ spec })}'`);
  await advance(page, STARTUP_SECONDS);
  await visit(page, "site");
  const cause = page.locator(".browser-cause", { hasText: "defaultMode" });
  await advanceUntil(page, cause);

  await page.setViewportSize({ width: 390, height: 664 });
  await advance(page, 0);
  assert.equal(await cause.evaluate((element) => element.scrollHeight - element.clientHeight), 0);
  assert.ok(await page.locator(".browser-page").evaluate((frame) => frame.clientHeight > 30));
});

test("by keyboard alone: generate YAML, edit it in vim, apply it, expose it and open it", async () => {
  const opened = await play();
  const { page } = opened;
  /** @param {string} line */
  const run = async (line) => {
    await page.locator("#command:focus").waitFor();
    await page.keyboard.insertText(line);
    await keys(page, "Enter");
  };
  await run("kubectl create deployment cafe --image=orbit-cafe/web:1.0 --dry-run=client -o yaml > cafe.yaml; vim cafe.yaml");
  await page.locator(".modeline", { hasText: "NORMAL" }).waitFor();
  await page.locator(".cm-editor.cm-focused .cm-content", { hasText: "kind: Deployment" }).waitFor();
  await page.keyboard.type(":%s/web:1.0/web:2.0/\n:wq\n");
  await run("kubectl apply -f cafe.yaml && kubectl expose deployment cafe --port=80 --target-port=8080");
  await page.locator(".terminal pre", { hasText: "service/cafe exposed" }).waitFor();
  await advance(page, STARTUP_SECONDS);
  await tabTo(page, "Browser", { back: true });
  await keys(page, "Enter");
  await page.locator(".browser").waitFor();
  await tabTo(page, "Address");
  await keys(page, "ControlOrMeta+a");
  await page.keyboard.type("cafe\n");
  await site(page).getByText("Now open all night.").waitFor();
  assertSiteQuiet(opened);
});

test("HTML in a response stays inert", async () => {
  const opened = await play();
  const { page } = opened;
  const html = [
    `<html><head><base href="https://a.example/"><meta http-equiv="refresh" content="0;url=https://a.example/">`,
    `<link rel="stylesheet" href="https://a.example/x.css"><script>top.ran = 1</script><script src="https://a.example/x.js"></script>`,
    `<style>@import "https://a.example/y.css"; h1 { color: rgb(1, 2, 3); background: \\75rl(https://a.example/a.png) }</style></head>`,
    `<body onload="top.ran = 1"><h1 style="border-image: url(https://a.example/b.png)">Hello</h1>`,
    `<img src="https://a.example/c.png" onerror="top.ran = 1" alt="Logo"><iframe src="https://a.example/"></iframe>`,
    `<svg><image href="https://a.example/d.png"/></svg><a href="javascript:top.ran = 1">Script</a>`,
    `<a target="_top" href="https://kubernetes.io/docs">Docs</a></body></html>`,
  ].join("");
  await type(page, `kubectl run site --image=hashicorp/http-echo --port=5678 --expose -- '-text=${html}'`);
  await advance(page, STARTUP_SECONDS);
  await visit(page, "site:5678");
  const heading = site(page).getByRole("heading", { name: "Hello" });
  assert.equal(await heading.evaluate((h1) => getComputedStyle(h1).color), "rgb(1, 2, 3)");
  assert.equal(await site(page).locator("body :is(script, iframe, image, [src], [onerror], [target])").count(), 0);
  await site(page).getByText("Script").click();
  await site(page).getByText("Docs").click();
  await page.getByRole("heading", { name: "Connection timed out" }).waitFor();
  assert.equal(await page.getByLabel("Address", { exact: true }).inputValue(), "https://kubernetes.io/docs");
  assert.equal(await page.evaluate(() => globalThis.ran), undefined);
  assertSiteQuiet(opened);
});

test("Present mode runs commands and faults from the keyboard, and Follow's caption matches the cluster", async () => {
  const { page } = await play();
  await present(page);
  await page.locator(".stage [role=application]:focus").waitFor();
  await keys(page, "/");
  await page.locator("#present-command:focus").waitFor();
  await page.keyboard.type("kubectl set image deploy/web nginx=nginx:1.28\n");
  await page.locator(".present-last", { hasText: /set image.*image updated/ }).waitFor();
  // The next letters are another command, and no shortcuts.
  await page.keyboard.type("echo so\n");
  await page.locator(".present-last samp", { hasText: "so" }).waitFor();
  await keys(page, "Escape");
  await page.locator(".stage [role=application]:focus").waitFor();
  await page.locator("#next-hop").click();
  for (let hop = 1; ; hop++) {
    await page.getByRole("group", { name: new RegExp(`\\b${hop} of`) }).waitFor();
    if (/ is ready\./.test(await page.locator("#told").textContent())) break;
    await page.locator("#next-hop").click();
  }
  const suffix = /(\w{5}) is ready\./.exec(await page.locator("#told").textContent())[1];
  await page.locator(`[role=treeitem][data-key$="${suffix}"][aria-label*=Running]`).waitFor({ state: "attached" });
  await page.locator("#end-follow").click();
  await keys(page, "x");
  await page.locator("#present-faults li button:focus", { hasText: "Power off node-1" }).waitFor();
  await keys(page, "Enter");
  await page.locator(".toast").waitFor();
  await page.locator("#present-more > summary").click();
  await page.getByLabel("Diagram to show").selectOption("deployment");
  await page.getByRole("heading", { name: "Deployment", level: 1 }).waitFor({ state: "attached" });
  assert.deepEqual(await violations(page), []);
});

test("the guide offers each of its four steps once", async () => {
  const { page } = await play();
  const guide = page.locator(".tour");
  await help(page, "Take the tour");
  await guide.waitFor();
  const before = await page.locator(".stage").boundingBox();
  await guide.getByText("kubectl delete pod").click();
  await guide.getByText("The clock is paused").waitFor();
  assert.deepEqual(await page.locator(".stage").boundingBox(), before);
  await page.locator("#end-follow").click();
  await guide.getByText("--replicas=6").click();
  await page.waitForFunction(() => document.querySelector("#speed-menu > summary").textContent === "0.25×");
  await waitForOutline(page, "six Pods", (items) => web(items).length >= 6);
  await guide.getByRole("button", { name: /^Power off node-/ }).click();
  await guide.getByText("The clock speeds up").waitFor();
  await press(page, "Open the lessons");
  await page.locator(".desk.learning").waitFor();
  assert.equal(await page.evaluate(() => localStorage.getItem("orrery:guide")), "4");
});

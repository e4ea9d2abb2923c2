// @ts-check
// A tab without a service worker, while the site loses files or refuses them.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { join } from "node:path";
import { after, test } from "node:test";
import { needsRelease } from "./build.mjs";
import { advanceUntil } from "./clock.mjs";
import { autosaved } from "./hands.mjs";
import { baseUrl, close, newProfile, open, openTab, play, press, type, violations } from "./harness.mjs";
import { lessonFile } from "./lesson-files.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

const MARK = "kubectl create configmap mine";
const EXPLANATION = "usually because Orrery was updated";

/**
 * @param {Page} page
 * @param {string} hasText
 */
const printed = (page, hasText) => page.locator(".terminal pre", { hasText }).waitFor();

/**
 * Answers requests for some files with 404, until the page is reloaded. Returns the list of those requests.
 * @param {Page} page
 * @param {RegExp} pattern
 */
async function removeFiles(page, pattern) {
  /** @type {string[]} */
  const requests = [];
  await page.context().route(pattern, (route) => {
    requests.push(route.request().url());
    return route.fulfill({ status: 404 });
  });
  return requests;
}

/**
 * Takes the offer to reload, which leads to a build that has all its files.
 * @param {Page} page
 */
async function reload(page) {
  await page.getByText(EXPLANATION).waitFor();
  await page.context().unrouteAll();
  await Promise.all([page.waitForEvent("load"), press(page, "Reload now")]);
}

async function playWithOwnRun() {
  const { page } = await play();
  await type(page, MARK);
  await autosaved(page, MARK);
  return page;
}

const NEEDED_FILES = [
  { name: "data file", line: "kubectl explain pods.spec.hostname", output: "FIELD: hostname" },
  { name: "Node.js file", line: "node -p '2 ** 40'", output: "1099511627776" },
];

for (const { name, line, output } of NEEDED_FILES) {
  test(`a ${name} that is gone is requested twice, and a reload keeps the run`, async () => {
    const page = await playWithOwnRun();
    const requests = await removeFiles(page, /late-/);
    await type(page, line);
    await page.getByRole("alertdialog", { name: "Orrery needs a reload" }).waitFor();
    assert.equal(requests.length, 2);

    await reload(page);
    await type(page, `kubectl get configmap mine -o name && ${line}`);
    // The command is entered while the run still opens, so it starts after the time that an input gets.
    await advanceUntil(page, page.locator(".terminal pre", { hasText: output }));
  });
}

test("the cluster keeps running if the editor or a lesson is gone", async () => {
  const page = await playWithOwnRun();
  await removeFiles(page, /\/editor-|late-.*\/job\./);
  await openTab(page, "Files");
  await page.getByText(EXPLANATION).waitFor();
  assert.deepEqual(await violations(page), []);
  await press(page, "Later");
  await type(page, "kubectl get configmap mine -o name");
  await page.locator(".terminal pre").getByText(/configmap\/mine\s*$/).waitFor();

  await page.evaluate(() => (location.hash = "#lesson/job"));
  await reload(page);
  await page.getByRole("heading", { name: lessonFile("job").title }).waitFor();
});

test("a module of the worker that is gone leads to that reload too", needsRelease("split modules"), async () => {
  const page = await (await newProfile({ realTime: true })).newPage();
  await removeFiles(page, /worker_rest\d+-/);
  await page.goto(await baseUrl());
  await type(page, "helm version");
  await page.getByRole("alertdialog", { name: "Orrery needs a reload" }).waitFor();
});

/**
 * @param {Page} page
 * @param {string} line
 */
async function typeInFigure(page, line) {
  await page.locator(".terminal textarea").fill(line);
  await page.keyboard.press("Enter");
}

test("a figure keeps its run over that reload", async () => {
  const { page } = await open("?embed&terminal");
  await page.locator("#still").waitFor({ state: "detached" });
  await typeInFigure(page, MARK);
  await printed(page, "configmap/mine created");
  await removeFiles(page, /late-/);
  await typeInFigure(page, "kubectl explain pods");

  await reload(page);
  await typeInFigure(page, "kubectl get configmap mine -o jsonpath='found {.metadata.name}'");
  await printed(page, "found mine");
});

/** @type {Record<string, string>} */
const TYPES = { html: "text/html", js: "text/javascript", css: "text/css" };

// Playwright's routes turn the browser's cache off, so this needs a server.
test("a refusal that the browser has cached is requested again", async (t) => {
  const refused = new Set();
  const server = createServer(async ({ url = "" }, response) => {
    const name = new URL(url, "http://localhost").pathname.slice(1) || "index.html";
    const headers = { "Content-Type": TYPES[name.split(".").pop() ?? ""] ?? "text/plain", "Cache-Control": "max-age=600" };
    if (/^web_bg-|\/fields\./.test(name) && !refused.has(name)) {
      refused.add(name);
      return response.writeHead(429, headers).end("Too Many Requests");
    }

    const body = await readFile(join("dist", name)).catch(() => undefined);
    response.writeHead(body ? 200 : 404, headers).end(body);
  });
  t.after(() => server.close().closeAllConnections());
  await new Promise((resolve) => server.listen(0, "127.0.0.1", () => resolve(undefined)));

  const page = await (await newProfile()).newPage();
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  await page.goto(`http://127.0.0.1:${port}/?embed&terminal`);
  await typeInFigure(page, "kubectl explain pods.spec.hostname");
  await printed(page, "The name of the host");
  assert.equal(refused.size, 2);
});

// The page as a visitor gets it: below a sub-path, under a strict policy, from its own folder alone.

import assert from "node:assert/strict";
import { readFile, readdir } from "node:fs/promises";
import { createServer } from "node:http";
import { join } from "node:path";
import { after, test } from "node:test";
import { gzipSync } from "node:zlib";
import { needsRelease } from "./build.mjs";
import { advanceUntil } from "./clock.mjs";
import { autosaved, drop, elapse, help } from "./hands.mjs";
import { alive, assertQuiet, baseUrl, close, newProfile, open, openTab, press, type, waitForOutline } from "./harness.mjs";
import { lessonFile } from "./lesson-files.mjs";

after(close);

const built = await readdir("dist");

test("loads below a sub-path without a console error or a request to anybody else", async () => {
  const opened = await open("", { fullLoad: true });
  await waitForOutline(opened.page, "the cluster is live", alive);
  // Filling the offline cache is the last thing that a visit does.
  await opened.page.waitForFunction(() => navigator.serviceWorker.controller);
  await opened.page.getByText("Orrery now works offline").first().waitFor();
  assertQuiet(opened);
  assert.match(opened.page.url(), /\/sub\/path\/$/);
});

test("the policy of the page allows no inline script", async () => {
  const response = await fetch(await baseUrl());
  assert.match(await response.text(), /<meta http-equiv="Content-Security-Policy" content="[^"]*script-src 'self' 'wasm-unsafe-eval';/);
  assert.match(response.headers.get("content-security-policy"), /script-src 'self' 'wasm-unsafe-eval';/);
});

test("every name but that of the page holds a hash, so that no page meets an old worker", async () => {
  const { page } = await open("", { fresh: true });
  const names = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  assert.ok(names.length > 5);
  for (const name of names.filter((name) => !name.endsWith("/sw.js"))) {
    assert.match(name, /-[0-9a-f]{16}\.\w+$/);
    assert.match((await fetch(name)).headers.get("cache-control"), /immutable/);
  }
});

/** Serves dist/ as a web server does that lets nobody keep anything, and notes what is asked for. The first time that
 * somebody wants a file whose name starts with one of `lost`, the connection breaks. */
async function serveForgetful(t, ...lost) {
  const types = { html: "text/html", js: "text/javascript", css: "text/css", wasm: "application/wasm", svg: "image/svg+xml" };
  const asked = [];
  const server = createServer(async ({ url }, response) => {
    const name = new URL(url, "http://localhost").pathname.slice(1) || "index.html";
    asked.push(name);
    const isLost = lost.some((start) => name.startsWith(start)) && asked.filter((other) => other === name).length === 1;
    const body = await readFile(join("dist", name)).catch(() => undefined);
    if (isLost) return response.writeHead(200, { "Content-Length": body.length }).write(body.subarray(0, 1000), () => response.destroy());
    const type = types[name.split(".").pop()] ?? "text/plain";
    response.writeHead(body ? 200 : 404, { "Content-Type": type, "Cache-Control": "no-cache" }).end(body);
  });
  t.after(() => server.close().closeAllConnections());
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  return { asked, url: `http://127.0.0.1:${server.address().port}/` };
}

test("each file is fetched once, whatever the server says of caching, and the console stays empty", async (t) => {
  const { asked, url } = await serveForgetful(t);
  const said = [];
  const { page, context } = await open("", { url, fullLoad: true, listen: (message) => said.push(message.text()) });
  await page.evaluate(() => navigator.serviceWorker.ready);
  const binaries = asked.filter((name) => /\.(wasm|bin)$/.test(name));
  const expected = built.filter((name) => /\.(wasm|bin)$/.test(name));
  assert.deepEqual(new Set(binaries), new Set(expected));
  await t.test("the offline cache repeats no download", needsRelease("modules that are small enough for the browser's cache"), () => {
    assert.deepEqual(binaries.toSorted(), expected.toSorted());
  });
  assert.deepEqual(said, []);
  await context.close();
});

test("the page starts if its style sheet loads after its script has run", async () => {
  const context = await newProfile({ fullLoad: true });
  const url = await baseUrl();
  const html = await (await fetch(url)).text();
  await context.route(url, (route) => route.fulfill({ contentType: "text/html", body: html.replace('"stylesheet" href', '"stylesheet" data-href') }));
  const page = await context.newPage();
  await page.goto(url);

  await page.locator("link[data-href]").evaluate((link) => (link.href = link.dataset.href));
  await page.locator("#unsupported").waitFor({ state: "detached" });
  await context.close();
});

const SPLIT = needsRelease("split modules");
/** The worker's modules with the code that no common visit runs. */
const UNPROFILED = /worker_rest\d+-/;

test("files that are dropped before the page has started open once it has", async (t) => {
  const context = await newProfile();
  t.after(() => context.close());
  const page = await context.newPage();
  let hold;
  const held = new Promise((resolve) => (hold = resolve));
  await context.route(/web_bg/, hold, { times: 1 });
  await page.goto(await baseUrl(), { waitUntil: "commit" });
  const download = await held;
  await drop(page, { "first.txt": "one", "second.txt": "two" });
  await download.continue();
  await page.getByRole("tab", { name: "first.txt" }).waitFor();
});

test("the first screen's modules are enough for a cluster that lives", SPLIT, async () => {
  const context = await newProfile({ fullLoad: true });
  await context.route(/\.bin$/, (route) => (/_rest|web_scene/.test(route.request().url()) || route.request().resourceType() === "xhr" ? route.abort() : route.continue()));
  const page = await context.newPage();
  const errors = [];
  page.on("pageerror", (error) => errors.push(error.message));
  await page.goto(await baseUrl());
  // A function that is missing says so first, and then nothing moves any more.
  const still = ({ message }) => errors.push(message);
  await waitForOutline(page, "three nodes Ready and three pods of web Running", alive).catch(still);
  await elapse(page, 2).catch(still);
  assert.deepEqual(errors, []);
  await context.close();
});

test("lessons, common commands and a reload work without the worker's unprofiled modules", SPLIT, async () => {
  const context = await newProfile({ fullLoad: true, serviceWorkers: "block" });
  await context.route(UNPROFILED, (route) => route.abort());
  const page = await context.newPage();
  await page.goto(await baseUrl());
  await waitForOutline(page, "the cluster is live", alive);
  await type(page, "kubectl create deployment own --image=nginx");
  await autosaved(page, "kubectl create deployment own --image=nginx");

  await page.reload();
  await waitForOutline(page, "the cluster is back", alive);
  await type(page, "kubectl get pods");
  await page.locator(".terminal pre", { hasText: /own-\w+-/ }).waitFor();

  await page.goto(`${await baseUrl()}?again#lesson/self-heal`);
  await type(page, "kubectl get nodes");
  await page.locator(".terminal pre", { hasText: "ROLES" }).waitFor();
});

/** What a student or an embedded scene may download in all. */
const SCENE_BYTES_MAX = 2_000_000;

for (const [visitor, query] of [["a student", ""], ["an embed", "?embed"]]) {
  test(`${visitor} downloads only what the scene uses`, SPLIT, async (t) => {
    const { asked, url } = await serveForgetful(t);
    const { page, context } = await open("", { url: `${url}${query}#scene/labels`, fullLoad: true });
    await page.locator("#still").waitFor({ state: "detached" });
    await page.getByRole("button", { name: /^Remove .* from web-a/ }).click();
    await page.locator(".present-last", { hasText: "pod/web-a unlabeled" }).waitFor();
    await page.getByRole("button", { name: "Unlabel", exact: true }).click();
    await page.locator(".present-last", { hasText: "pod/web-c unlabeled" }).waitFor();
    await page.waitForFunction(() => globalThis.orreryIsComplete() && document.fonts.size > 0);

    let bytes = 0;
    for (const name of new Set(asked)) bytes += gzipSync(await readFile(join("dist", name))).length;
    t.diagnostic(`${bytes} bytes in ${asked.length} requests`);
    assert.deepEqual(asked.filter((name) => /_rest|_playground|^(sw|update|editor)\b/.test(name)), []);
    assert.ok(bytes <= SCENE_BYTES_MAX, `${bytes} bytes`);
    await context.close();
  });
}

test("a scene's fault menu opens without the rest of the page", SPLIT, async (t) => {
  const { asked, url } = await serveForgetful(t);
  const { page, context } = await open("", { url: `${url}#scene/labels`, fullLoad: true });
  await page.locator("#still").waitFor({ state: "detached" });
  await page.locator("#present-faults summary").click();
  await page.locator("#present-faults li button").first().hover();
  await page.waitForFunction(() => globalThis.orreryIsComplete());

  assert.deepEqual(asked.filter((name) => name.startsWith("web_rest")), []);
  await context.close();
});

test("the overview opens from a scene, and the lecture then works offline", async () => {
  const { page, context } = await open("#scene/labels", { fullLoad: true });
  await page.locator("#still").waitFor({ state: "detached" });
  await page.locator("#overview").click();
  await page.locator(".speaker-notes").waitFor();
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await context.close();
});

test("a browser that has the offline copy prepares the next scene before it's asked for", async () => {
  const recordLoadedScenes = () => {
    globalThis.Worker = class extends Worker {
      constructor(...parameters) {
        super(...parameters);
        this.addEventListener("message", ({ data }) => {
          if (data.Scene?.Outline) globalThis.loadedScenes = data.Scene.Outline.map(({ steps }) => Boolean(steps[0].name));
        });
      }
    };
  };
  const { page, context } = await open("", { fullLoad: true, init: recordLoadedScenes });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await page.goto(`${await baseUrl()}?again#scene/1`);
  await page.waitForFunction(() => globalThis.loadedScenes?.[1]);
  await context.close();
});

/** What a new visitor is offered to do first. */
const FIRST_STEPS = {
  async "the welcome's commands"(page) {
    for (const offer of await page.locator(".terminal-welcome button").all()) await offer.click();
    await page.locator(".terminal pre", { hasText: "node/node-1 drained" }).waitFor();
  },
  async "the tour's first steps"(page) {
    await help(page, "Take the tour");
    await page.locator(".tour .run").click();
    await page.locator("#next-hop").waitFor();
  },
};

for (const [name, perform] of Object.entries(FIRST_STEPS)) {
  test(`${name} work without the worker's unprofiled modules`, SPLIT, async () => {
    const context = await newProfile({ fullLoad: true, serviceWorkers: "block" });
    await context.route(UNPROFILED, (route) => route.abort());
    const page = await context.newPage();
    await page.goto(await baseUrl());
    await page.locator("#still").waitFor({ state: "detached" });

    await perform(page);
    await context.close();
  });
}

test("a panel waits for the page's last module, which is fetched until it arrives", SPLIT, async () => {
  const context = await newProfile({ fullLoad: true });
  await context.route(/web_rest-/, (route) => route.abort());
  const page = await context.newPage();
  await page.goto(await baseUrl());
  await waitForOutline(page, "three nodes Ready and three pods of web Running", alive);
  await openTab(page, "Files");
  await page.locator("#dock-editor").getByText("Loading…").waitFor();
  await page.getByText("Part of Orrery couldn't be downloaded").first().waitFor();
  await context.unrouteAll();
  await page.getByLabel("YAML", { exact: true }).waitFor();
});

test("the first command says what it waits for, and nothing else downloads before its modules", SPLIT, async () => {
  const context = await newProfile({ fullLoad: true });
  let hold;
  const held = new Promise((resolve) => (hold = resolve));
  await context.route(/web_scene-/, hold, { times: 1 });
  const later = [];
  await context.route(/_rest\d*-|\.woff2$/, (route) => later.push(route.request().url()));
  context.on("request", (request) => request.resourceType() === "xhr" && /worker_part/.test(request.url()) && later.push(request.url()));
  const page = await context.newPage();
  await page.goto(await baseUrl(), { waitUntil: "domcontentloaded" });

  await page.keyboard.type("kubectl get pods\n");
  await page.locator(".terminal").getByText("Loading the shell and kubectl…").waitFor();
  assert.deepEqual(later, []);
  await (await held).continue();
  await page.locator(".terminal pre", { hasText: /web-.* Running/ }).waitFor();
});

test("the worker fetches its later modules itself if the background download fails", SPLIT, async () => {
  const context = await newProfile({ fullLoad: true });
  await context.route(UNPROFILED, (route) => (route.request().resourceType() === "fetch" ? route.abort() : route.continue()));
  const page = await context.newPage();
  await page.goto(await baseUrl());
  await waitForOutline(page, "the cluster is live", alive);
  await type(page, "kubectl explain pods.spec.hostname");
  await page.locator(".terminal pre", { hasText: "FIELD: hostname" }).waitFor();
});

test("a module is fetched again if its download breaks off", SPLIT, async (t) => {
  const halves = ["web_bg", "worker_bg", "web_rest"];
  const { asked, url } = await serveForgetful(t, ...halves);
  const { page, context } = await open("", { url, realTime: true });
  await waitForOutline(page, "the cluster lives with the first halves", alive);
  await help(page, "What is simulated");
  await page.locator("dialog[open]").waitFor();
  await page.keyboard.press("Escape");
  await type(page, "kubectl explain pods.spec.hostname; kubectl api-resources | awk '/^deploy/ {print $2}'; date +%Y");
  await page.locator(".terminal pre", { hasText: "FIELD: hostname" }).waitFor();
  for (const half of halves) assert.ok(asked.filter((name) => name.startsWith(half)).length >= 2, half);
  await context.close();
});

/** Counts the modules that a document decompresses. Runs in the page. */
function countDecompressions() {
  const { postMessage } = Worker.prototype;
  globalThis.decompressions = 0;
  Worker.prototype.postMessage = function (message, transfer) {
    if (message.loader?.chunk === null) globalThis.decompressions++;
    postMessage.call(this, message, transfer);
  };
}

/** Returns the size of each stored module by its name without the hash. Runs in the page. */
async function storedModules() {
  const cache = await caches.open(`orrery-modules ${new URL(".", location)}`);
  const sizes = {};
  for (const request of await cache.keys()) {
    const blob = await (await cache.match(request))?.blob();
    sizes[request.url.split("/").pop().split("-")[0]] = blob?.size;
  }
  return sizes;
}

test("a repeat visit decompresses only a corrupt module, and drops those of other builds", SPLIT, async () => {
  const { page, errors } = await open("", { fullLoad: true, reducedMotion: "reduce", init: countDecompressions });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  const modules = await page.evaluate(storedModules);
  assert.equal(Object.keys(modules).length, built.filter((name) => name.endsWith(".bin")).length);

  await page.evaluate(async () => {
    const cache = await caches.open(`orrery-modules ${new URL(".", location)}`);
    const request = (await cache.keys()).find(({ url }) => url.includes("web_bg-"));
    await cache.put(request, new Response("corrupt", { headers: { "Content-Type": "application/wasm" } }));
    await cache.put("old-0000000000000000.bin.wasm", new Response("old"));
  });
  const requests = [];
  page.on("request", (request) => requests.push(request.url()));
  await page.goto(`${await baseUrl()}?again#lesson/job`);
  await page.getByRole("heading", { name: lessonFile("job").title }).waitFor();
  await advanceUntil(page, async () => (await page.evaluate(storedModules)).web_bg === modules.web_bg);

  assert.deepEqual(await page.evaluate(storedModules), modules);
  assert.equal(await page.evaluate(() => globalThis.decompressions), 1);
  assert.deepEqual(requests.filter((url) => url.endsWith(".bin") && !url.includes("web_bg-")), []);
  assert.deepEqual(errors, []);
});

test("figures that start together decompress each module once", SPLIT, async () => {
  const context = await newProfile({ fullLoad: true, reducedMotion: "reduce" });
  await context.addInitScript(countDecompressions);
  const page = await context.newPage();
  const url = `${await baseUrl()}article.html`;
  await page.route(url, (route) => route.fulfill({ contentType: "text/html", body: '<iframe src="./?embed"></iframe>'.repeat(2) }));
  await page.goto(url);

  const figures = page.frames().slice(1);
  for (const figure of figures) await figure.locator("#still").waitFor({ state: "detached" });

  // A module is counted a moment before it's stored. One that was decompressed twice keeps the numbers apart.
  await advanceUntil(page, async () => {
    const [first, second] = await Promise.all(figures.map((figure) => figure.evaluate(() => globalThis.decompressions)));
    return first + second === Object.keys(await page.evaluate(storedModules)).length;
  });
});

const STORAGE_FAULTS = {
  missing: () => delete globalThis.caches && delete Navigator.prototype.locks,
  full: () => (Cache.prototype.put = () => Promise.reject(new DOMException("full", "QuotaExceededError"))),
};

for (const [fault, init] of Object.entries(STORAGE_FAULTS)) {
  test(`a figure starts if Cache Storage is ${fault}`, SPLIT, async () => {
    const opened = await open("?embed", { fullLoad: true, reducedMotion: "reduce", init });
    await opened.page.waitForFunction(() => document.querySelector('[data-key^="pod/default/web-"]'));
    assertQuiet(opened);
  });
}

/** A slow telephone: 1.6 Mbit/s, and 150 ms there and back. */
const SLOW = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 };

/** Starts to load the page on a slow network, and waits until it shows the download's progress. */
async function loadSlowly() {
  const context = await newProfile({ fullLoad: true });
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send("Network.emulateNetworkConditions", SLOW);
  await page.goto(await baseUrl(), { waitUntil: "commit" });

  const progress = page.locator("#still output").filter({ hasText: /^[\d.]+ of [\d.]+ MB$/ });
  await progress.waitFor();
  return { context, page, text: await progress.textContent() };
}

test("the page shows the download's progress on a slow network", async () => {
  const { context, text } = await loadSlowly();
  const [loaded, total] = text.match(/[\d.]+/g).map(Number);
  assert.ok(loaded < total, text);
  await context.close();
});

test("there is something to look at after one second on a slow network", needsRelease("a minified style sheet"), async (t) => {
  const { context, page } = await loadSlowly();
  // The words stand in the document before the browser has painted them and noted when.
  await page.waitForFunction(() => performance.getEntriesByName("first-contentful-paint").length > 0);
  const { bytes, seen } = await page.evaluate(() => {
    const before = performance.getEntriesByType("resource").filter((file) => file.renderBlockingStatus === "blocking");
    const files = [...performance.getEntriesByType("navigation"), ...before];
    return {
      bytes: files.reduce((sum, file) => sum + file.encodedBodySize, 0),
      seen: performance.getEntriesByName("first-contentful-paint")[0].startTime,
    };
  });
  // Reckoned from what has to arrive before the first picture: a clock would measure this machine.
  const ms = 2 * SLOW.latency + (bytes / SLOW.downloadThroughput) * 1_000;
  t.diagnostic(`${bytes} bytes, ${Math.round(ms)} ms; first seen after ${Math.round(seen)} ms`);
  assert.ok(ms <= 1_000, `${bytes} bytes take ${ms} ms`);
  await context.close();
});

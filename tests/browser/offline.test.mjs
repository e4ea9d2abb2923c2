// Days without a network: the page that was here before, a new version of it, and the page as one file.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { findFullChromium } from "./chromium.mjs";
import { advanceUntil } from "./clock.mjs";
import { autosaved, help } from "./hands.mjs";
import { alive, baseUrl, close, launch, newProfile, open, play, type, waitForOutline, web } from "./harness.mjs";
import { lessonFile } from "./lesson-files.mjs";

after(close);

const TYPES = { html: "text/html", js: "text/javascript", css: "text/css", wasm: "application/wasm", webmanifest: "application/manifest+json" };
const buildOf = (page) => page.getAttribute('meta[name="orrery-build"]', "content");
/** Waits until the browser has all files of the page, and answers from them. */
const kept = (page) => page.waitForFunction(() => navigator.serviceWorker.controller);

async function storedNodejsFiles() {
  const requests = await (await caches.open((await caches.keys()).at(-1))).keys();
  return requests.filter(({ url }) => url.includes("/nodejs.")).length;
}

async function runNodejs(page) {
  await type(page, "node -p '2 ** 40'");
  await page.getByText("1099511627776").waitFor();
}

/** Opens a scene of the lecture in a new page load, as its link does, and waits for its handles. */
async function openScene(page) {
  const [address] = page.url().split("#");
  await page.goto("about:blank");
  await page.goto(`${address}#scene/9`);
  await page.getByRole("heading", { name: "Labels and selectors" }).waitFor();
  await page.locator(".handles .handle").first().waitFor();
}

/** Serves dist/. `publish` puts another build in its place, which differs by nothing but its name. */
async function serve() {
  let old;
  const server = createServer(async ({ url }, response) => {
    const name = new URL(url, "http://localhost").pathname.slice(1) || "index.html";
    let body = await readFile(join("dist", name)).catch(() => undefined);
    if (old && /\.html$|^sw\.js$/.test(name)) body = String(body).replaceAll(old, "00000000000000ff");
    response.writeHead(body ? 200 : 404, { "Content-Type": TYPES[name.split(".").pop()] ?? "text/plain", "Cache-Control": "no-cache" }).end(body);
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  return { server, url: `http://127.0.0.1:${server.address().port}/`, publish: (build) => (old = build) };
}

test("a new version is offered, and brings the visitor's cluster along", async () => {
  const { server, url, publish } = await serve();
  const { page, context } = await open("", { url, fullLoad: true });
  await waitForOutline(page, "the cluster lives", alive);
  await type(page, "kubectl scale deployment web --replicas=5");
  const five = (items) => web(items).filter(({ status }) => status === "Running").length === 5;
  await waitForOutline(page, "five pods of web Running", five);
  await autosaved(page, "--replicas=5");
  await kept(page);
  publish(await buildOf(page));
  await page.evaluate(() => navigator.serviceWorker.getRegistration().then((registration) => registration.update()));
  await page.getByRole("button", { name: "Reload now" }).click();
  await page.waitForFunction(() => document.querySelector('meta[name="orrery-build"]')?.content === "00000000000000ff");
  await waitForOutline(page, "five pods of web Running in the new version", five);
  await context.close();
  server.close();
});

test("with the network cut after the first visit a lesson and a scene open, and Node.js runs if it was used before", async () => {
  const { page, context, errors } = await open("", { fullLoad: true });
  await waitForOutline(page, "the cluster lives on the first visit", alive);
  await kept(page);
  assert.equal(await page.evaluate(storedNodejsFiles), 0);
  await runNodejs(page);
  await advanceUntil(page, () => page.evaluate(storedNodejsFiles));
  await context.setOffline(true);
  await page.reload();
  await waitForOutline(page, "the cluster lives without a network", alive);
  await type(page, `node -p 'require("crypto").createHash("md5").digest("hex")'`);
  await page.getByText("d41d8cd98f00b204e9800998ecf8427e").waitFor();
  assert.match(await buildOf(page), /^[0-9a-f]{16}$/);
  await page.evaluate(() => (location.hash = "#lesson/job"));
  await page.getByRole("heading", { name: lessonFile("job").title }).waitFor();
  await openScene(page);
  // A browser asks for the icon by itself.
  assert.deepEqual(errors.filter((error) => !error.includes("/icon-")), []);
  await context.close();
});

test("a browser can install the page", async (t) => {
  // The headless shell reports no installability errors, even for a page without a manifest.
  const fullChromium = findFullChromium();
  await close();
  await launch(fullChromium);
  t.after(close);

  const { page, context } = await open("", { fullLoad: true });
  const session = await context.newCDPSession(page);
  const { errors, manifest } = await session.send("Page.getAppManifest");
  assert.deepEqual(errors, []);
  assert.equal(manifest.name, "Orrery: a Kubernetes simulator");
  if (!fullChromium) return t.skip("the headless shell can't check this: install `chromium`");
  const { installabilityErrors } = await session.send("Page.getInstallabilityErrors");
  // What a test opens is a private window.
  assert.deepEqual(installabilityErrors.filter(({ errorId }) => errorId !== "in-incognito"), []);
  await context.close();
});

/** Follows the page's link to the license notices, and returns their text. */
async function openLicenses(page) {
  await help(page, "What is simulated");
  const opening = page.context().waitForEvent("page");
  await page.getByRole("link", { name: "Third-party licenses" }).click();
  return (await opening).locator("pre").textContent();
}

test("the page links to its license notices, which a visit doesn't download", async () => {
  const { page } = await play("", { fresh: true });
  const text = await openLicenses(page);
  for (const part of ["\nyew 0.", "Michael Färber", "The Rust Project Developers", "Fabrice Bellard", "SIL OPEN FONT LICENSE", "\nexpress "]) {
    assert.ok(text.includes(part), part);
  }
  assert.doesNotMatch(text, /^rustls /m);
  assert.doesNotMatch(await (await page.request.get(`${await baseUrl()}sw.js`)).text(), /"licenses\.txt"/);
});

test("the page as one file goes live from a disk, and a lesson and a scene in it open", async () => {
  const folder = await mkdtemp(join(tmpdir(), "stick-"));
  const file = join(folder, "orrery.html");
  await promisify(execFile)("node", ["web/tools/single-file.js", "dist", file]);
  const page = await (await newProfile({ fullLoad: true })).newPage();
  const [errors, asked] = [[], []];
  page.on("pageerror", (error) => errors.push(error.message));
  page.on("request", (request) => asked.push(request.url()));
  await page.goto(pathToFileURL(file).href);
  await waitForOutline(page, "the cluster lives", alive);
  await runNodejs(page);
  await page.evaluate(() => (location.hash = "#lesson/job"));
  await page.getByRole("heading", { name: lessonFile("job").title }).waitFor();
  assert.deepEqual(asked.filter((url) => !/^(data|blob):/.test(url)), [pathToFileURL(file).href], "it asks for nothing else");
  assert.match(await openLicenses(page), /^yew \d/m);
  await openScene(page);
  assert.deepEqual(errors, []);
  await page.close();
  await rm(folder, { recursive: true });
});

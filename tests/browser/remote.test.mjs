// Opening files from an address, and courses. Every address is a server that these tests start on loopback, or a mocked route.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { after, test } from "node:test";
import sirv from "sirv";
import { advanceUntil } from "./clock.mjs";
import { autosaved, myCluster } from "./hands.mjs";
import { alive, assertQuiet, close, open, play, podsOf, press, type, violations, waitForOutline } from "./harness.mjs";
import { faults } from "./layout.mjs";

after(close);

const LESSON = `apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: ours, title: Our first lesson}
cluster: {nodes: 1}
steps:
- {name: a, text: Create a ConfigMap., checks: [{expect: {kind: ConfigMap, metadata: {name: a}}}]}
`;
const COURSE = `apiVersion: orrery.dev/v1
kind: Course
metadata: {title: Our course}
tracks:
- {title: First week, summary: Start here., lessons: [{url: lessons/ours.yaml, title: Open ours}, {builtin: labels}]}
`;
const POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: remote}\nspec: {containers: [{name: a, image: nginx}]}\n";
const CORS = { "Access-Control-Allow-Origin": "*" };

const file = (text) => (response) => response.writeHead(200, CORS).end(text);
const ROUTES = {
  "/lessons/ours.yaml": file(Buffer.from(`\ufeff${LESSON}`, "utf16le")),
  "/course.yaml": file(COURSE),
  "/pod.yaml": file(POD),
  "/page": file("<!doctype html><p>Hello"),
  "/large": file("#".repeat(3_000_001)),
  "/moved": (response) => response.writeHead(302, { ...CORS, Location: "/pod.yaml" }).end(),
  "/no-cors": (response) => response.end(POD),
  "/stalled": (response) => response.writeHead(200, CORS).write("#"),
  "/endless": (response) => {
    const more = () => response.write("#".repeat(100_000));
    response.writeHead(200, CORS).on("drain", more);
    more();
  },
};

/** Serves `routes`, and `fallback` for other paths. Returns the host and the requests that it has received. */
async function serve(t, routes = ROUTES, fallback = (_, response) => response.writeHead(404, CORS).end()) {
  const requests = [];
  const server = createServer((request, response) => {
    requests.push(request);
    return routes[request.url] ? routes[request.url](response) : fallback(request, response);
  }).listen(0, "127.0.0.1");
  t.after(() => server.close().closeAllConnections());
  await once(server, "listening");
  return { host: `127.0.0.1:${server.address().port}`, requests };
}

const go = (page, address) => page.evaluate((address) => void (location.hash = `#from/${address}`), address);
const says = (page, text) => page.getByRole("dialog").getByRole("status").filter({ hasText: text }).waitFor();
const hasPod = (items) => podsOf(items).some(({ name }) => name === "remote");

test("a lesson opens only after consent, without credentials, and resumes without another request", async (t) => {
  const { host, requests } = await serve(t);
  const hash = `#from/http://${host}/lessons/ours.yaml`;
  const { page, context, errors } = await open(hash);
  await context.addCookies([{ name: "login", value: "secret", url: `http://${host}/` }]);
  await says(page, host);
  await waitForOutline(page, "the cluster behind the dialog", () => true);
  assert.deepEqual([requests.length, await faults(page), await violations(page)], [0, [], []]);
  await press(page, `Download from ${host}`);
  await page.getByText("Create a ConfigMap.").first().waitFor();
  assert.equal(new URL(page.url()).hash, hash);
  await type(page, "kubectl create configmap a");
  await autosaved(page, "configmap a");
  await page.reload();
  await page.getByText("Your cluster is as it was last saved.").waitFor();
  assert.deepEqual(requests.map(({ headers }) => [headers.cookie, headers.referer]), [[undefined, undefined]]);
  assert.deepEqual(errors, []);
});

test("every failure is explained and leaves the cluster running, and a redirect is followed", async (t) => {
  const { host } = await serve(t);
  // The time limit, which is the only timer of 20 seconds that starts after this flag is set, runs out at once.
  const init = () => {
    const { setTimeout } = globalThis;
    globalThis.setTimeout = (call, ms, ...rest) => setTimeout(call, ms === 20_000 && globalThis.hurries ? 0 : ms, ...rest);
  };
  const { page } = await play("", { init });
  await myCluster(page, "Open");
  const submit = async (address) => {
    await page.getByLabel("Address of the file").fill(address);
    await page.keyboard.press("Enter");
  };
  await submit(`http://${host}/missing`);
  await press(page, `Download from ${host}`);
  await says(page, "status 404");
  for (const [path, text] of [["no-cors", "Access-Control-Allow-Origin"], ["large", "3 MB"], ["page", "web page"], ["endless", "3 MB"]]) {
    await submit(`http://${host}/${path}`);
    await says(page, text);
  }
  await page.evaluate(() => (globalThis.hurries = true));
  await submit(`http://${host}/stalled`);
  await says(page, "20 seconds");
  await page.evaluate(() => (globalThis.hurries = false));
  for (const address of [`ftp://${host}/pod.yaml`, `http://user:password@${host}/pod.yaml`]) {
    await submit(address);
    await says(page, "must start with https://");
  }
  await page.keyboard.press("Escape");
  await waitForOutline(page, "the first cluster", alive);
  await go(page, `http://${host}/moved`);
  await waitForOutline(page, "the Pod from the manifest", hasPod);
});

test("GitHub file and gist addresses are rewritten to their raw form", async () => {
  const { page, context } = await play();
  // Asking for consent sends no request, and none could leave the browser.
  await context.route(/^https:/, (route) => route.abort());
  const target = (address) => page.evaluate((address) => new Promise((done) => globalThis.orreryRemote("download", [address, false], done)), address);
  for (const [address, url] of [
    ["https://github.com/a/b/blob/main/c/d.yaml?plain=1#L3", "https://raw.githubusercontent.com/a/b/main/c/d.yaml"],
    [encodeURIComponent("https://github.com/a/b/raw/v1/d.yaml"), "https://raw.githubusercontent.com/a/b/v1/d.yaml"],
    ["https://gist.github.com/a/0f1e", "https://gist.githubusercontent.com/a/0f1e/raw/"],
    ["https://gist.github.com/a/0f1e/raw/d.yaml", "https://gist.githubusercontent.com/a/0f1e/raw/d.yaml"],
    ["https://github.com.example/a/b/blob/main/d.yaml", "https://github.com.example/a/b/blob/main/d.yaml"],
  ]) {
    assert.deepEqual(await target(address), { state: "ask", host: new URL(url).host, url });
  }

  for (const path of ["gist.github.com/a/0f1e#file-second-yaml", "gist.github.com/0f1e", "github.com/a/b/releases/download/v1/c.yaml"]) {
    assert.equal((await target(`https://${path}`)).state, "raw", path);
  }
  for (const path of ["a/b", "a/b/tree/main/c"]) assert.equal((await target(`https://github.com/${path}`)).state, "ask", path);
  await go(page, "https://github.com/a/b/issues/1");
  await says(page, "one raw file");
});

test("a course from an address lists its lessons and keeps their progress", async (t) => {
  const { host } = await serve(t);
  const { page } = await open(`#from/http://${host}/course.yaml`);
  await press(page, `Download from ${host}`);
  await page.getByText("Start here.").waitFor();
  await page.getByRole("button", { name: /^Open ours/ }).click();
  await page.getByText("Create a ConfigMap.").first().waitFor();
  await type(page, "kubectl create configmap a");
  await advanceUntil(page, page.getByText("Done.", { exact: true }));
  await autosaved(page, "configmap a");
  await page.reload();
  await page.getByText("Your cluster is as it was last saved.").waitFor();
  await press(page, "Learn");
  await page.getByRole("button", { name: "Our course 1/2" }).waitFor();
});

test("a site's own course is its Learn page, also with other hosts turned off", async (t) => {
  const html = readFileSync("dist/index.html", "utf8").replace(/connect-src [^;]*/, "connect-src 'self'");
  const index = (response) => response.writeHead(200, { "Content-Type": "text/html" }).end(html);
  const site = await serve(t, { ...ROUTES, "/": index }, sirv("dist", { maxAge: 60 }));
  const other = await serve(t);
  const opened = await play("", { url: `http://${site.host}/` });
  const { page } = opened;
  await go(page, `http://${other.host}/pod.yaml`);
  await says(page, "doesn't open files from");
  await page.keyboard.press("Escape");
  await press(page, "Learn");
  await page.getByRole("button", { name: /^Open ours/ }).click();
  await page.getByText("Create a ConfigMap.").first().waitFor();
  assert.equal(other.requests.length, 0);
  assertQuiet(opened);
});

// Repositories and downloads in the terminal. Every address is a server that these tests start on loopback.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { autosaved } from "./hands.mjs";
import { close, open, play, podsOf, press, type, violations, waitForOutline } from "./harness.mjs";

after(close);

const POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: remote}\nspec: {containers: [{name: a, image: nginx}]}\n";
const FILES = {
  "README.md": "# Pods\n\nCreate a Pod:\n\n```sh\nkubectl apply -f labs/pod.yaml\n```\n",
  "labs/pod.yaml": POD,
  "labs/unused.txt": "No command reads this.",
};
const CORS = { "Access-Control-Allow-Origin": "*" };

/**
 * Serves a course with its listing under `/course/`. Other paths have no CORS header.
 * While `limits` has a path, it's refused with a 429 that asks to wait that many seconds.
 */
async function serve(t, limits = new Map()) {
  const listing = { commit: "0123456789abcdef", files: Object.entries(FILES).map(([path, text]) => ({ path, size: text.length })) };
  const files = { ...FILES, "orrery-files.json": JSON.stringify(listing) };
  const requests = [];
  const server = createServer((request, response) => {
    requests.push(request);
    const path = request.url.replace("/course/", "");
    if (limits.has(path)) {
      return response.writeHead(429, { ...CORS, "Access-Control-Expose-Headers": "Retry-After", "Retry-After": limits.get(path) }).end();
    }

    const text = files[path];
    response.writeHead(200, text ? CORS : {}).end(text ?? POD);
  }).listen(0, "127.0.0.1");

  const stop = () => server.close().closeAllConnections();
  t.after(stop);
  await once(server, "listening");
  return { host: `127.0.0.1:${server.address().port}`, requests, stop };
}

const hasPod = (items) => podsOf(items).some(({ name }) => name === "remote");
const prints = (page, text) => advanceUntil(page, page.locator(".terminal pre", { hasText: text }).last());

test("a repository opens, runs a chapter, is shared without its files, and reloads offline", async (t) => {
  const { host, requests, stop } = await serve(t);
  const author = await open(`#from/http://${host}/course/orrery-files.json`);
  const { page } = author;
  await press(page, `Download from ${host}`);
  await page.waitForURL(/#from\//);
  await page.getByRole("heading", { name: "Pods", level: 3 }).waitFor();
  await type(page, "ls labs");
  await prints(page, "unused.txt");
  await press(page, "Run");
  await waitForOutline(page, "the Pod from the repository", hasPod);
  assert.ok(!requests.some(({ url }) => url.endsWith("unused.txt")));

  await press(page, "Share");
  await page.waitForFunction(() => document.querySelector("#share-link")?.value);
  const link = new URL(await page.locator("#share-link").inputValue()).hash;
  await page.keyboard.press("Escape");
  await autosaved(page, "labs/pod.yaml");

  // The link has only the address, so its reader is asked too.
  const reader = await open(link, { fresh: true });
  await press(reader.page, `Download from ${host}`);
  await waitForOutline(reader.page, "the Pod from the link", hasPod);
  assert.deepEqual(reader.errors, []);
  await reader.release();

  stop();
  await page.reload();
  await waitForOutline(page, "the Pod after an offline reload", hasPod);
  await page.getByRole("button", { name: "Run again" }).waitFor();
  await type(page, "grep -h -e ^kind -e ^Create labs/pod.yaml README.md");
  await prints(page, "kind: Pod");
  await prints(page, "Create a Pod:");
  assert.deepEqual(author.errors, []);
});

test("a terminal command asks before its first request, sends no credentials and explains CORS", async (t) => {
  const { host, requests } = await serve(t);
  const { page, context } = await play();
  await context.addCookies([{ name: "login", value: "secret", url: `http://${host}/` }]);
  const line = `kubectl apply -f http://${host}/course/labs/pod.yaml`;

  await type(page, line);
  await page.getByRole("dialog", { name: `Allow downloads from ${host}?` }).waitFor();
  assert.deepEqual(await violations(page), []);
  await press(page, "Cancel");
  await prints(page, "you didn't allow the download");
  assert.equal(requests.length, 0);

  await type(page, line);
  await press(page, `Download from ${host}`);
  await waitForOutline(page, "the Pod from the URL", hasPod);
  assert.deepEqual(requests.map(({ headers }) => [headers.cookie, headers.referer]), [[undefined, undefined]]);

  await type(page, `kubectl apply -f http://${host}/no-cors`);
  await prints(page, "Access-Control-Allow-Origin");
});

test("a rate limit is named, a short one is retried, and a long one says when to try again", async (t) => {
  const limits = new Map([["README.md", 1], ["labs/pod.yaml", 1500]]);
  const { host } = await serve(t, limits);
  const { page } = await open(`#from/http://${host}/course/orrery-files.json`);
  await press(page, `Download from ${host}`);

  await page.getByText(`${host} is limiting requests from your network. Trying again in`).waitFor();
  assert.equal(await page.locator(".first-address").count(), 1, "the playground is covered until the course opens");
  limits.delete("README.md");
  await page.getByRole("heading", { name: "Pods", level: 3 }).waitFor();
  assert.equal(await page.locator(".first-address").count(), 0);

  await press(page, "Run");
  await page.getByText(`${host} is limiting requests from your network. Try again in 25 minutes.`).waitFor();

  await page.evaluate((host) => (location.hash = `#from/http://${host}/course/labs/pod.yaml`), host);
  await page.getByRole("dialog").getByText("Try again in 25 minutes.").waitFor();
  limits.set("labs/pod.yaml", 1);
  await page.getByRole("dialog").getByRole("button", { name: "Open address", exact: true }).click();
  await page.getByRole("dialog").getByText("Trying again in").waitFor();
  limits.clear();
  await waitForOutline(page, "the Pod from the retried file", hasPod);
});

test("the browser's cache serves a file that never changes, but not its refusal", async (t) => {
  const limits = new Map([["README.md", 1500]]);
  const { host, requests } = await serve(t, limits);
  const { page } = await play();

  // The worker takes only GitHub's files for immutable, so this calls the script as the page does.
  const call = (name, ...args) => page.evaluate(([name, args]) => new Promise((done) => globalThis.orreryRemote(name, args, done)), [name, args]);
  const url = `http://${host}/course/README.md`;
  const get = async () => {
    await call("download", url, true);
    return (await call("fetchFile", url, 1000, true, [])).state;
  };
  assert.equal(await get(), "throttled");

  // As in a new tab, only the cache is left from the refusal.
  await page.evaluate(() => sessionStorage.clear());
  limits.clear();
  assert.equal(await get(), "done");

  await page.evaluate(() => sessionStorage.clear());
  const count = requests.length;
  assert.equal(await get(), "done");
  assert.equal(requests.length, count);
});

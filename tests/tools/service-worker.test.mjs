// The service worker's choice between the network and its cache, and what it stores. Its timer is replaced, so nothing waits.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";

const SOURCE = readFileSync("web/loader/service-worker.js", "utf8");
const SCOPE = "https://site.example/";
const REQUESTS = {
  page: { method: "GET", url: SCOPE, mode: "navigate" },
  chapter: { method: "GET", url: `${SCOPE}guide/pod/`, mode: "navigate" },
  course: { method: "GET", url: `${SCOPE}course.yaml`, cache: "no-cache" },
};

/** Returns the text of the worker's response. `stored` is the text in its cache, for any key or for `onlyKey`. */
async function respond(request, fetch, stored, onlyKey) {
  const cache = {
    match: async (key) => stored && (!onlyKey || key === onlyKey) ? new Response(stored) : undefined,
    put: async () => (stored = "replaced"),
  };
  const listeners = {};
  runInNewContext(SOURCE, {
    addEventListener: (type, listener) => (listeners[type] = listener),
    caches: { ...cache, open: async () => cache },
    registration: { scope: SCOPE },
    setTimeout: (callback) => setImmediate(callback),
    fetch,
    Response,
  });

  const response = await new Promise((respondWith) => listeners.fetch({ request, respondWith }));
  return response.text();
}

const answer = (status) => async () => new Response("network", { status });

for (const [name, request] of Object.entries(REQUESTS)) {
  test(`the ${name} comes from the cache when the server stalls or fails`, async () => {
    assert.equal(await respond(request, () => new Promise(() => {}), "cache"), "cache");
    assert.equal(await respond(request, () => Promise.reject(new TypeError()), "cache"), "cache");
    assert.equal(await respond(request, answer(503), "cache"), "cache");
    assert.equal(await respond(request, answer(429), "cache"), "cache");
  });

  test(`otherwise the ${name} comes from the server`, async () => {
    assert.equal(await respond(request, answer(200), "cache"), "network");
    assert.equal(await respond(request, answer(404), "cache"), "network");
    assert.equal(await respond(request, answer(503), undefined), "network");
  });
}

test("the page never takes the place of another document", async () => {
  for (const path of ["guide/pod/", "course/"]) {
    assert.equal(await respond({ ...REQUESTS.page, url: SCOPE + path }, answer(503), "page", "./"), "network");
  }
  assert.equal(await respond({ ...REQUESTS.page, url: `${SCOPE}?embed#scene/9` }, answer(503), "page", "./"), "page");
});

/** Runs one of the worker's lifecycle events to its end. */
function dispatch(type, globals) {
  const listeners = {};
  const addEventListener = (type, listener) => (listeners[type] = listener);
  runInNewContext(SOURCE, { addEventListener, registration: { scope: SCOPE }, ...globals });
  return new Promise((waitUntil) => listeners[type]({ waitUntil }));
}

/** Installs the worker, and returns the stored texts. Each file has the text `cached` in the browser's cache, and `served` on the server. */
async function install({ cached, served }) {
  const stored = {};
  const fetch = async (_, { cache } = {}) => (["reload", "no-cache"].includes(cache) ? new Response(served) : cached());
  const put = async (url, response) => (stored[url] = await response.text());
  const add = async (request) => {
    const response = await fetch(request.url, request);
    if (!response.ok) throw new TypeError(`status ${response.status}`);
    await put(request.url ?? request, response);
  };
  const caches = { open: async () => ({ add, put }), delete: async () => {}, keys: async () => [] };
  function Request(url, { cache }) {
    return { url, cache };
  }

  await dispatch("install", { caches, fetch, Request });
  return stored;
}

test("a refusal in the browser's cache doesn't keep a file from being stored", async () => {
  const stored = await install({ cached: () => new Response("", { status: 429 }), served: "BUILD_ID" });
  assert.deepEqual(stored, { "./": "BUILD_ID", FILES: "BUILD_ID", GUIDE_FILES: "BUILD_ID" });
});

test("the previous build's page and guide are never stored", async () => {
  const cached = () => new Response("previous");
  const stored = await install({ cached, served: "BUILD_ID" });
  assert.deepEqual([stored["./"], stored.GUIDE_FILES], ["BUILD_ID", "BUILD_ID"]);

  await assert.rejects(install({ cached, served: "previous" }), /another build's page/);

  const fetch = async (_, options) => new Response(options?.cache === "no-cache" ? "current" : "previous");
  assert.equal(await respond(REQUESTS.chapter, fetch, "cache"), "current");
});

test("earlier builds stay stored while other tabs are open", async () => {
  const deletedWith = async (tabUrls) => {
    const deleted = [];
    const caches = { keys: async () => ["a", "b", "c"].map((build) => `orrery ${SCOPE} ${build}`), delete: (name) => deleted.push(name.at(-1)) };
    const clients = { matchAll: async () => tabUrls.map((url) => ({ url })), claim() {} };
    await dispatch("activate", { caches, clients });
    return deleted;
  };

  assert.deepEqual(await deletedWith([SCOPE]), ["a"]);
  assert.deepEqual(await deletedWith([SCOPE, `${SCOPE}#lesson/job`]), []);
});

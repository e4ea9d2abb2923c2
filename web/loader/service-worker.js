// Keeps the files of one build, so that the page works without a network after its first visit.
// A visit asks the network first and so meets a new build at once; files with a hash in their names come from
// the cache. Those of the build before stay too: a page of it may still be open.
// The page has just loaded most files: their names hold a hash, so the browser's copy will do, whatever the server
// says of caching.
const BUILD = "BUILD_ID";
const FILES = ["FILES"];
// The files for Node.js programs are large, so they're stored only for visitors who run one.
const NODEJS_FILES = ["NODEJS_FILES"];
const GUIDE_FILES = ["GUIDE_FILES"];
const PREFIX = `orrery ${registration.scope} `;
const CACHE = PREFIX + BUILD;
// The guide's pages and the script of their figures have no hash, so the cache is only their fallback.
const STORED_ON_USE = /^(guide\/|embed\/[^/]+\.js$)/;
const NETWORK_WAIT_MS = 3000;
// How many builds stay. Other open tabs can be several builds behind.
const [BUILDS_KEPT, BUILDS_KEPT_FOR_TABS] = [2, 8];

const isNodejsIndex = (url) => url.includes("/nodejs.index.");

// The browser's copy of a file can be a refusal, which `force-cache` would return for ever.
async function storeFile(cache, name) {
  await cache.add(new Request(name, { cache: "force-cache" })).catch(() => cache.add(new Request(name, { cache: "reload" })));
}

// The page has no hash in its name, so the browser's cache, or the host's, can still have the previous build's.
// Refusing that page fails the installation, which the browser tries again on a later visit.
async function storePage(cache) {
  const response = await fetch("./", { cache: "reload" });
  const page = await response.clone().text();
  if (!response.ok || !page.includes(BUILD)) throw new Error("the server has another build's page");
  await cache.put("./", response);
}

async function storeNodejsFiles() {
  const cache = await caches.open(CACHE);
  await Promise.all(NODEJS_FILES.map(async (name) => (await cache.match(name)) ?? storeFile(cache, name)));
}

// A program may have run with the previous build, or before this worker took control of the page.
async function hasUsedNodejs() {
  for (const name of await caches.keys()) {
    const requests = name.startsWith(PREFIX) ? await (await caches.open(name)).keys() : [];
    if (requests.some(({ url }) => isNodejsIndex(url))) return true;
  }
  return (await fetch(NODEJS_FILES.find(isNodejsIndex), { cache: "only-if-cached", mode: "same-origin" })).ok;
}

addEventListener("install", (event) => {
  const keep = async () => {
    // The newest is the last one.
    await caches.delete(CACHE);
    const cache = await caches.open(CACHE);
    await Promise.all([storePage(cache), ...FILES.map((name) => storeFile(cache, name))]);
    // A copy of the site, such as a SCORM package, may have no guide.
    await Promise.allSettled(GUIDE_FILES.map((name) => cache.add(new Request(name, { cache: "reload" }))));
    await hasUsedNodejs().then((hasUsed) => hasUsed && storeNodejsFiles()).catch(() => {});
  };
  event.waitUntil(keep());
});

addEventListener("activate", (event) => {
  const dropOld = async () => {
    const all = (await caches.keys()).filter((name) => name.startsWith(PREFIX));
    const tabs = (await clients.matchAll({ includeUncontrolled: true })).filter(({ url }) => url.startsWith(registration.scope));
    await Promise.all(all.slice(0, tabs.length > 1 ? -BUILDS_KEPT_FOR_TABS : -BUILDS_KEPT).map((name) => caches.delete(name)));
    await clients.claim();
  };
  event.waitUntil(dropOld());
});

// While another build is at work, this one waits: until the page is of this build too, or somebody has asked for it.
addEventListener("message", ({ data, ports: [page] }) => {
  if (data.accepted || data.build === BUILD) skipWaiting();
  else page.postMessage("another build");
});

// Uses the stored copy if the network fails, stalls, limits the rate or returns a server error. Without a copy, the network decides.
async function orStored(fetching, stored) {
  const stalled = new Promise((resolve) => setTimeout(resolve, NETWORK_WAIT_MS));
  const response = await Promise.race([fetching.catch(() => undefined), stalled]);
  if (response && response.status < 500 && response.status !== 429) return response;
  return (await stored()) ?? fetching;
}

addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || !request.url.startsWith(registration.scope)) return;
  if (isNodejsIndex(request.url)) event.waitUntil(storeNodejsFiles().catch(() => {}));
  const [path] = request.url.slice(registration.scope.length).split(/[?#]/);
  const store = async (response, key = request) => (await (await caches.open(CACHE)).put(key, response.clone()).catch(() => {}), response);

  if (request.mode === "navigate" && ["", "index.html"].includes(path)) {
    const page = async () => (await caches.open(CACHE)).match("./");
    event.respondWith(orStored(fetch(request), page));
  } else if (STORED_ON_USE.test(path)) {
    const key = path.replace(/index\.html$/, "");
    const fetching = fetch(request, { cache: "no-cache" }).then((response) => (response.ok ? store(response, key) : response));
    event.respondWith(orStored(fetching, async () => (await caches.match(key, { cacheName: CACHE })) ?? caches.match(key)));
  } else if (request.cache === "no-cache" && /\.ya?ml$/.test(request.url)) {
    // The site's own course and lessons have no hash in their names, so the cache is only their fallback.
    const none = () => (request.url.endsWith("/course.yaml") ? new Response("") : Response.error());
    const fetching = fetch(request).then((response) => (response.ok || response.status === 404 ? store(response) : response));
    event.respondWith(orStored(fetching, () => caches.match(request)).catch(none));
  } else {
    // With `ignoreSearch`, Chromium would scan the whole cache for every request.
    const [url] = request.url.split("?");
    event.respondWith(caches.match(url, { ignoreVary: true }).then((response) => response ?? fetch(request)));
  }
});

// Starts the page and its worker. Both are fetched at once, each once, and what has arrived of them is told on the
// still picture that index.html shows meanwhile. `cargo xtask build` puts the names and sizes in.
import { isGone, isScriptGone, reloadWithRun, rememberFigureRun, reportOutdated, watchForGoneFiles } from "./deployment.js";
import { ModuleCache } from "./module-cache.js";
import { applyStyles } from "./styles.js";
import { TypeAhead } from "./type-ahead.js";
import { Unpacker } from "./unpacker.js";

const FILES = "FILES";

const unsupported = document.getElementById("unsupported");
if (!globalThis.WebAssembly?.compileStreaming || !("adoptedStyleSheets" in document)) unsupported.style.display = "block";
// Never start while the message is on the screen. WebKit can run this script before the style sheet has hidden it.
while (getComputedStyle(unsupported).display !== "none") {
  await new Promise((resolve) => document.querySelector("link[rel=stylesheet]")?.addEventListener("load", resolve));
}
unsupported.remove();

const here = (name) => new URL(name, import.meta.url);
/** In somebody's article the page is a figure, with a script that talks to the article. */
const isFigure = new URLSearchParams(location.search).has("embed");
/** Whether the address opens a scene of the lecture. */
const isScene = location.hash.startsWith("#scene/");
/** A page that is one file has everything with it, and nowhere to fetch from later. */
const inside = globalThis.orreryInside;
/** How often a script or file is requested before its download counts as failed, and the pause in between, which doubles. */
const [ATTEMPTS, RETRY_MS, RETRY_MS_MAX] = [3, 500, 10_000];
/** The number of failed imports of each script. Browsers remember a failed URL, so a retry needs another one. */
const failures = {};
/** The files that the server has refused. The browser may have cached that answer. */
const refused = new Set();
const figure = isFigure ? script(FILES.figure) : Promise.resolve();
const total = FILES.page.bytes + FILES.worker.bytes;
/** The bytes that have arrived of each module. */
const arrived = { [FILES.page.wasm]: 0, [FILES.worker.wasm]: 0 };
/** The worker's modules after its first, in the order in which it links them. */
const LATER_MODULES = [FILES.worker.scenes, FILES.worker.common, FILES.worker.rest].filter(Boolean);
const BASE_MODULES = [FILES.worker.wasm, FILES.worker.scenes].filter(Boolean).map((name) => here(name).href);
/** The modules in the order of their downloads. The worker's is first, so that it builds its cluster while the page's arrives. */
const MODULES = [FILES.worker.wasm, FILES.page.wasm, FILES.page.rest, ...LATER_MODULES].filter(Boolean);
const isCompressed = FILES.worker.wasm.endsWith(".bin");
const moduleCache = isCompressed && !inside ? new ModuleCache(here("."), MODULES) : undefined;
/** The writes to that cache. */
const cacheWrites = [];
const unpacker = new Unpacker(newWorker);
// Without a service worker, this is probably a first visit, so don't wait for the cache to say so.
if (isCompressed && !isFigure && !navigator.serviceWorker?.controller) unpacker.start();
/** Set for each module once it needs little or nothing more from the network. */
const received = Object.fromEntries(MODULES.map((name) => [name, latch()]));
/** Set once the cluster is on screen. Work that it doesn't need waits for this. */
const live = latch();
/** How long background work waits for that, which never happens in a hidden tab. */
const LIVE_WAIT_MS = 2_000;

// The placeholder draws the default cluster, which must not pass for the scene.
if (isScene) {
  document.getElementById("still").classList.add("scene");
  document.querySelector("#still strong").textContent = "Loading the scene…";
}

/** Returns a flag with a promise that resolves once it's set. */
function latch() {
  const flag = { isSet: false };
  flag.promise = new Promise((resolve) => {
    flag.set = () => {
      flag.isSet = true;
      resolve();
    };
  });
  return flag;
}

async function retried(attempt, left = ATTEMPTS, pause = RETRY_MS) {
  try {
    return await attempt();
  } catch (error) {
    // Waiting brings back no file that is gone.
    if (left === 1 || (left === Infinity && error.isGone)) throw error;
    await new Promise((resolve) => setTimeout(resolve, pause));
    return retried(attempt, left - 1, Math.min(2 * pause, RETRY_MS_MAX));
  }
}

/** Imports a script. If that fails, the page shows a notice, and the next use tries again. */
function script(name) {
  const attempt = () =>
    import(here(failures[name] ? `${name}?retry=${failures[name]}` : name)).catch((error) => {
      failures[name] = (failures[name] ?? 0) + 1;
      throw error;
    });
  return retried(attempt).catch(async (error) => {
    error.isGone = await isScriptGone(here(name));
    reportFailure(error);
    throw error;
  });
}

function reportFailure({ isGone }) {
  if (isGone) reportOutdated();
  else dispatchEvent(new Event("orrery-download-failed"));
}

function tell() {
  const still = document.getElementById("still");
  if (!still) return;
  const megabytes = (bytes) => (bytes / 1e6).toFixed(1);
  const sum = arrived[FILES.page.wasm] + arrived[FILES.worker.wasm];
  const text = `${megabytes(sum)} of ${megabytes(total)} MB`;

  // This runs for every chunk, so it changes as little as it can.
  still.querySelector(".api").style.setProperty("--arrived", (sum / total).toFixed(2));
  const output = still.querySelector("output");
  if (output.textContent !== text) output.textContent = text;
}

/** The live cluster takes the place of the picture, as soon as it is drawn; so does what went wrong. */
function cleared({ type, data, currentTarget }) {
  if (type === "message" && ["Loaded", "Ready", "Lesson", "Scene"].some((first) => first in data)) return;
  for (const event of ["message", "error"]) currentTarget.removeEventListener(event, cleared);
  afterPaint(() => document.getElementById("still")?.remove());
  setTimeout(live.set, LIVE_WAIT_MS);
}

function afterPaint(callback) {
  requestAnimationFrame(() => requestAnimationFrame(callback));
}

function onFirstFrame({ data, currentTarget }) {
  if (!data.Frame) return;
  currentTarget.removeEventListener("message", onFirstFrame);
  afterPaint(live.set);
}

live.promise.then(loadFont).catch(() => {});

/** Adds Inter once the cluster is live, so that it doesn't delay the start. Until then, text uses a system font. */
async function loadFont() {
  const bytes = await (await fetched(FILES.font)).arrayBuffer();
  document.fonts.add(new FontFace("Inter Variable", bytes, { weight: "100 900", display: "swap" }));
}

/** Names hold a hash: what the browser has is right, whatever the server says, and ten figures of an article ask once. */
async function fetchedOnce(name) {
  const cache = refused.has(name) ? "reload" : isFigure ? "force-cache" : "default";
  const response = await (inside?.fetch ?? fetch)(here(name), { cache });
  if (response.ok) return response;

  refused.add(name);
  throw Object.assign(new Error(`${name} did not arrive: ${response.status}`), { isGone: isGone(response) });
}

function fetched(name) {
  return retried(() => fetchedOnce(name));
}

function newWorker() {
  return inside?.worker() ?? new Worker(here(FILES.worker.start), { type: "module" });
}

/** Compiles a module from the cache, or else downloads it once `turn` resolves. A broken download is repeated from its start. */
async function compiled(name, turn) {
  try {
    const module = await moduleCache?.load(name, received[name].set);
    if (module) {
      // index.html preloads this file, and browsers warn about a preload that nothing requests.
      if (name === FILES.worker.wasm) fetchedOnce(name).then(({ body }) => body.cancel()).catch(() => {});
      return module;
    }

    await turn;
    return await retried(() => (isFigure && moduleCache ? compiledForFigures(name) : compiledFromNetwork(name)));
  } finally {
    received[name].set();
  }
}

function sourceOf(name) {
  return { url: here(name).href, bases: name === FILES.worker.wasm || LATER_MODULES.includes(name) ? BASE_MODULES : [] };
}

async function compiledFromNetwork(name) {
  if (!isCompressed) return WebAssembly.compile(await new Response(await download(name)).arrayBuffer());

  const wasm = await unpacker.unpack(download(name), sourceOf(name));
  const module = await WebAssembly.compile(wasm);
  cacheWrites.push(live.promise.then(() => store(name, wasm)));
  return module;
}

/** An article's figures can start together. The first one decompresses a module, and the others find it in the cache. */
async function compiledForFigures(name) {
  // The browser shares the download, so no lock has to wait for the network.
  const file = await new Response(await download(name)).arrayBuffer();
  const unlock = await moduleCache.lock(name);
  try {
    const module = await moduleCache.load(name);
    if (module) return module;

    const wasm = await unpacker.unpack(Promise.resolve(new Response(file).body), sourceOf(name));
    const [compiledModule] = await Promise.all([WebAssembly.compile(wasm), store(name, wasm)]);
    return compiledModule;
  } finally {
    unlock();
  }
}

/** Stores a module, unless the server sent it decompressed. */
function store(name, wasm) {
  return wasm.length !== arrived[name] && moduleCache?.store(name, wasm);
}

/** Resolves to the stream of a module's file, and shows its progress. */
async function download(name) {
  const { body } = await fetchedOnce(name);
  arrived[name] = 0;
  const transform = (chunk, out) => {
    arrived[name] += chunk.length;
    // The next request starts early, so that the connection is never idle.
    if (arrived[FILES.worker.wasm] > 0.9 * FILES.worker.bytes) received[FILES.worker.wasm].set();
    tell();
    out.enqueue(chunk);
  };
  return body.pipeThrough(new TransformStream({ transform, flush: received[name].set }));
}

function downloadFailed(error) {
  const status = document.querySelector("#still strong");
  if (status) status.textContent = "Orrery couldn't be downloaded. Check your connection and reload the page.";
  reportFailure(error);
  throw error;
}

const model = Promise.all([compiled(FILES.worker.wasm), FILES.texts && fetched(FILES.texts).then((response) => response.text())]);
const page = compiled(FILES.page.wasm, received[FILES.worker.wasm].promise);

/** The lecture's text, which the worker would otherwise request only after its modules have arrived. It still can if this fails. */
const lecture = isScene && !inside && fetchedOnce(`${FILES.late.folder}lecture.${FILES.late.hashes.lecture}.yaml`).then((response) => response.text()).catch(() => {});

/** The saved runs, which the page reads as soon as it starts. A figure has none. */
const runs = isFigure ? Promise.resolve() : script(FILES.runs).then((module) => (globalThis.orreryRuns = module).load());

/** Whoever was here before, or follows a link, gets another cluster than the first one. */
const isFirstVisit = () => runs.then(() => !location.hash && !location.search && !globalThis.orreryRuns.find("")).catch(() => false);
const isFirst = isFirstVisit();

/** The page's second module. A failed download is reported and repeated, because much of the page needs it. */
const restOfPage = isFirst.then(async (isDefaultCluster) => {
  if (isDefaultCluster && isCompressed && !inside) await live.promise;
  const attempt = () => compiled(FILES.page.rest, received[FILES.page.wasm].promise).catch(downloadFailed);
  return FILES.page.rest && retried(attempt, Infinity);
});

/** Loads one of the worker's later modules after the module `previous`. If that fails, the worker fetches it when it needs it. */
async function laterModule(name, previous) {
  if ((await isFirst) && !inside) await live.promise;

  // Few runs need the last module to open. But each of an article's figures that did would decompress its own copy.
  const canWait = name === FILES.worker.rest && !isFigure && !inside;
  const turn = Promise.all([received[previous].promise, canWait && live.promise]);
  return { url: here(name).href, module: await compiled(name, turn).catch(() => undefined) };
}

const laterModules = LATER_MODULES.map((name) => laterModule(name, MODULES[MODULES.indexOf(name) - 1]));
const allModules = Promise.allSettled([model, page, restOfPage, ...laterModules]).then(() => unpacker.stop());

/** A worker that starts the model. What it says before the page listens is kept. */
function start(expects = false) {
  const worker = newWorker();
  const said = [];
  const started = latch();
  const keep = (event) => {
    event.stopImmediatePropagation();
    said.push(event);
    started.set();
  };
  const listen = (how) => ["message", "error"].forEach((type) => worker[`${how}EventListener`](type, keep));
  listen("add");
  let sent = model.then(async ([module, texts]) => {
    const late = inside ? { texts: inside.late } : { folder: here(FILES.late.folder).href, hashes: FILES.late.hashes, lecture: await lecture };
    const later = inside ? await Promise.all(laterModules) : LATER_MODULES.map((name) => ({ url: here(name).href }));
    worker.postMessage({ loader: { module, texts, late, expects: await expects, later, bases: BASE_MODULES } });
  });
  const linked = laterModules.map((loading) => (sent = sent.then(() => loading).then((loader) => loader.module && worker.postMessage({ loader }))));
  sent.catch(({ message }) => worker.dispatchEvent(new ErrorEvent("error", { message })));

  const attend = async () => {
    // The page sends nothing until it hears from the worker, which would decompress its own copy of a missing module.
    // Only a lesson or a scene is sure to need one, so nothing else waits for a download.
    const prefixes = { [FILES.worker.scenes]: "#scene/", [FILES.worker.common]: "#lesson/" };
    const isWanted = (name) => received[name].isSet || (name in prefixes && location.hash.startsWith(prefixes[name]));
    await Promise.allSettled(linked.filter((_, index) => isWanted(LATER_MODULES[index])));
    listen("remove");
    said.forEach((event) => worker.dispatchEvent(new event.constructor(event.type, event)));
  };
  return { worker, attend, started };
}

// A release's worker starts from a snapshot with the default cluster.
let waiting = start(!isCompressed && isFirst);

/** The worker that runs now. */
let running;
const typeAhead = new TypeAhead();

/** A worker for the page, which listens to it from the same moment on and misses nothing. One that works `aside` is not the
 * one of the cluster that the page shows. */
globalThis.orreryWorker = (aside) => {
  const { worker, attend } = (!aside && waiting) || start();
  watchForGoneFiles(worker, [FILES.worker.start, FILES.worker.script].map(here));
  if (!aside) typeAhead.watch(worker);
  if (!aside && isFigure) rememberFigureRun(worker);
  if (!aside) [waiting, running] = [undefined, worker];
  if (!aside) figure.then((own) => own?.attend(worker));
  if (!aside) worker.addEventListener("message", paged);
  worker.addEventListener("message", onFirstFrame);
  worker.addEventListener("message", cleared);
  worker.addEventListener("error", cleared);
  queueMicrotask(attend);
  return worker;
};

globalThis.orreryReload = reloadWithRun;

/** Shows the output of `less`. The pager is part of the editor's bundle; without it, the text is only printed. */
function paged({ data }) {
  if (data?.Terminal?.Page) script(FILES.editor).then(({ page }) => page(data.Terminal.Page)).catch(() => {});
}

/** What the page last passed to its editor, and the editor's script once it has loaded. */
let editorLink, editorScript;
let onEditorLinked;
const editorLinked = new Promise((resolve) => (onEditorLinked = resolve));

async function loadEditor() {
  [editorScript] = await Promise.all([script(FILES.editor), editorLinked]);
  return editorScript.show(editorLink);
}

/** Updates the editor. Its script loads once its pane is on screen, and a click there retries a failed download. */
globalThis.orreryEditor = (host, state, request, message) => {
  const isNew = host !== editorLink?.host;
  editorLink = { host, state, request, message, worker: () => running };
  onEditorLinked();
  // The page may be rendering in the middle of one of CodeMirror's updates.
  if (editorScript) return queueMicrotask(() => editorScript.show(editorLink));
  if (!isNew) return;

  const load = () => editorScript || loadEditor().catch(() => {});
  new IntersectionObserver((entries) => entries.some(({ isIntersecting }) => isIntersecting) && load()).observe(host);
  host.addEventListener("click", load);
};

// A dropped folder, archive or course opens as a folder, unless a dialog is open. Its entries can be taken only during the event.
addEventListener("drop", (event) => {
  const sources = [...(event.dataTransfer?.items ?? [])].map((item) => item.webkitGetAsEntry() ?? item.getAsFile()).filter(Boolean);
  const isFolder = ({ isDirectory, name }) => isDirectory || /\.(tgz|gz|tar|zip)$/.test(name) || (sources.length > 1 && /^(Chart|kustomization)\.ya?ml$|\.md$/.test(name));
  if (!sources.some(isFolder) || document.querySelector("dialog[open]")) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  loadEditor().then((editor) => editor.openFolder(sources), () => {});
}, { capture: true });

/** Shows HTML in the Browser tab's frame. The code for that is loaded on first use. */
globalThis.orreryRenderPage = (...args) => void script(FILES.sandbox).then(({ render }) => render(...args), () => {});

/** Calls a function of the script that opens files from an address, and passes its result to `done`. */
globalThis.orreryRemote = (name, args, done) => void script(FILES.remote).then((remote) => remote[name](...args)).then(done, () => done({ state: "failed" }));

/** Resolves to the Fluent catalog of a language other than English. */
globalThis.orreryLoadLanguage = async (code) => {
  if (!Object.hasOwn(FILES.languages, code)) throw new Error(`there is no translation into ${code}`);
  const response = await fetched(FILES.languages[code]).catch((error) => {
    if (error.isGone) reportOutdated();
    throw error;
  });
  return response.text();
};

// The page clears its body when it starts, and the picture stays until there is something to see instead.
const still = document.getElementById("still");
const [bindings, module] = await Promise.all([script(FILES.page.script), page, figure, runs, retried(applyStyles)]).catch(downloadFailed);
const instance = await WebAssembly.instantiate(module, bindings.imports());
let isComplete = false;
globalThis.orreryIsComplete = () => isComplete;
const completed = restOfPage.then(async (rest) => {
  if (rest) await WebAssembly.instantiate(rest, { first: instance.exports });
  isComplete = true;
  dispatchEvent(new Event("orrery-complete"));
});
// A link or a saved run can open any panel at once.
if (!(await isFirst) || !FILES.page.rest) await completed;
// The worker needs this thread until it has started. After that, it builds its cluster during the page's first render.
if (!isFigure) await waiting.started.promise;
document.documentElement.append(still);
bindings.start(instance, module);

// What was loaded here is kept for days without a network, so that comes last. Who reads an article has not asked for it.
if (!isFigure && !inside) {
  Promise.all([allModules, live.promise])
    .then(() => Promise.all(cacheWrites))
    .then(() => import(here(FILES.update)))
    .then(({ keep }) => keep(here("sw.js")))
    .catch(() => {});
}

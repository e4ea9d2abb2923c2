// Starts the page and its worker with the modules that the visit needs. Meanwhile, index.html shows a placeholder with the
// download's progress. `cargo xtask build` puts in the names and sizes, and inlines the imports.
import { isArchive } from "../editor/folder-files.js";
import { reloadWithRun, rememberFigureRun, reportOutdated, watchForGoneFiles } from "./deployment.js";
import { fetched, fetchedOnce, here, inside, isFigure, reportFailure, retried, script } from "./downloads.js";
import "./figure-start.js";
import { ModuleLoader } from "./modules.js";
import { OfflineDemand } from "./offline.js";
import { PageModules } from "./page-modules.js";
import { Placeholder } from "./placeholder.js";
import { Preview } from "./preview.js";
import { DownloadProgress } from "./progress.js";
import { applyStyles } from "./styles.js";
import { TypeAhead } from "./type-ahead.js";
import { fileOf, planVisit, visitOf } from "./visit.js";
import { WorkerModules } from "./worker-modules.js";

const FILES = "FILES";

const unsupported = document.getElementById("unsupported");
if (!globalThis.WebAssembly?.compileStreaming || !("adoptedStyleSheets" in document)) unsupported.style.display = "block";
// Never start while the message is on the screen. WebKit can run this script before the style sheet has hidden it.
while (getComputedStyle(unsupported).display !== "none") {
  await new Promise((resolve) => document.querySelector("link[rel=stylesheet]")?.addEventListener("load", resolve));
}
unsupported.remove();

const figure = isFigure ? script(FILES.figure) : Promise.resolve();
/** Set once the cluster is on screen. Work that it doesn't need waits for this. */
const live = latch();
/** How long background work waits for that, which never happens in a hidden tab. */
const LIVE_WAIT_MS = 2_000;
/** What a slow connection delivers during a request's round trip. */
const ROUND_TRIP_BYTES = 40_000;

globalThis.orreryOpenFolder = (sources) => live.promise.then(loadEditor).then((editor) => editor.openFolder(sources), () => {});

// A dropped folder, archive or course opens as a folder, unless a dialog is open. Its entries can be taken only during the event.
addEventListener("drop", (event) => {
  const sources = [...(event.dataTransfer?.items ?? [])].map((item) => item.webkitGetAsEntry() ?? item.getAsFile()).filter(Boolean);
  const isFolder = ({ isDirectory, name }) => isDirectory || isArchive(name) || (sources.length > 1 && /^(Chart|kustomization)\.ya?ml$|\.md$/.test(name));
  if (!sources.some(isFolder) || document.querySelector("dialog[open]")) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  orreryOpenFolder(sources);
}, { capture: true });

// Files that are dropped while the page starts wait for the cluster. The browser would otherwise open them in place of the page.
addEventListener("dragover", (event) => live.isSet || event.preventDefault());
addEventListener("drop", (event) => {
  if (live.isSet || !event.dataTransfer?.files.length) return;
  event.preventDefault();
  event.stopImmediatePropagation();

  const dataTransfer = new DataTransfer();
  for (const file of event.dataTransfer.files) dataTransfer.items.add(file);
  live.promise.then(() => document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true })));
}, { capture: true });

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

/** The live cluster takes the place of the picture, as soon as it is drawn; so does what went wrong. */
function cleared({ type, data, currentTarget }) {
  if (type === "message" && ["Loaded", "Ready", "Lesson", "Scene"].some((first) => first in data)) return;
  for (const event of ["message", "error"]) currentTarget.removeEventListener(event, cleared);
  afterPaint(() => preview.isShown || placeholder.remove());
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

/** Adds Inter once the cluster can be used, so that it doesn't delay the start. Until then, text uses a system font. */
async function loadFont() {
  const bytes = await (await fetched(FILES.font)).arrayBuffer();
  document.fonts.add(new FontFace("Inter Variable", bytes, { weight: "100 900", display: "swap" }));
}

function newWorker() {
  return inside?.worker() ?? new Worker(here(FILES.worker.start), { type: "module" });
}

function downloadFailed(error) {
  const status = document.querySelector("#still strong");
  if (status) status.textContent = "Orrery couldn't be downloaded. Check your connection and reload the page.";
  reportFailure(error);
  throw error;
}

/** The saved runs, which the page reads as soon as it starts. A figure has none. */
const runs = isFigure ? Promise.resolve() : script(FILES.runs).then((module) => (globalThis.orreryRuns = module).load());

/** Whoever was here before, or follows a link, gets another cluster than the first one. */
const isFirstVisit = () => runs.then(() => !location.hash && !location.search && !globalThis.orreryRuns.find("")).catch(() => false);
const isFirst = isFirstVisit();
const placeholder = new Placeholder(runs.then(() => Boolean(globalThis.orreryRuns?.find(""))).catch(() => false));

const loader = new ModuleLoader([FILES.worker, FILES.page], newWorker, live.promise);
const workerModules = new WorkerModules(FILES.worker, loader, FILES.stills?.stories);
const pageModules = new PageModules(FILES.page, loader, downloadFailed);
const progress = new DownloadProgress(FILES.worker.scriptBytes);
const offline = isFigure || inside ? undefined : new OfflineDemand();

const styles = retried(applyStyles);
const preview = new Preview({ stills: inside ? undefined : FILES.stills, ready: Promise.all([styles, figure]), runs });

// Every visit needs the worker's first module. It starts its cluster while the page's modules arrive.
// Requested after the styles, it follows the preview's small files without an idle round trip.
await Promise.race([preview.received, styles.catch(() => {})]);
const firstModule = loader.load(FILES.worker.modules[0]);

// No other download may delay what is shown in the meantime.
await preview.received;
const texts = FILES.texts && fetched(FILES.texts).then((response) => response.text());
const scripts = Promise.all([script(FILES.page.script), figure, runs, styles]);

/** The scene's or lesson's file, which the worker would otherwise request only after its modules have arrived. It still can if this fails. */
const visitFile = !inside && fileOf(location.hash, FILES.scenes, FILES.late.hashes, FILES.stills?.stories);
const prefetched = visitFile && fetchedOnce(`${FILES.late.folder}${visitFile}.${FILES.late.hashes[visitFile]}.yaml`)
  .then(async (response) => ({ [visitFile]: await response.text() }))
  .catch(() => {});

const opensFirstScreen = !location.hash && !location.search && (await isFirst);

/** Returns the modules that the visit needs. That can change during the download, because the preview has Next and handles. */
function currentVisit() {
  const plan = planVisit(location, opensFirstScreen && !location.hash, FILES.stills?.stories);
  const startsLater = plan.startsLater || preview.hasQueuedTap;
  return { worker: visitOf(FILES.worker, plan.worker, startsLater), page: visitOf(FILES.page, inside ? "link" : plan.page, startsLater) };
}

const neededFiles = (binary) => currentVisit()[binary].start.map((index) => FILES[binary].modules[index]);
loader.addEventListener("progress", () => live.isSet || progress.show(loader.progressOf(["worker", "page"].flatMap(neededFiles))));

const { worker: workerVisit, page: pageVisit } = currentVisit();
const model = Promise.all([firstModule, texts, workerModules.load(workerVisit.start), workerModules.loadStored()]);
const pageTurn = Promise.race([loader.nearlyArrived(neededFiles("worker")), model.catch(() => {})]);
const page = loader.load(FILES.page.modules[0], pageTurn);
const pageLinked = pageModules.load(pageVisit.start, pageTurn);

/** The first screen's prompt is open, so the modules for a command follow its own, with one round trip of overlap. */
const commandModules = opensFirstScreen ? visitOf(FILES.worker, "command").start : [];
const commandTurn = Promise.race([loader.nearlyArrived(["worker", "page"].flatMap(neededFiles), ROUND_TRIP_BYTES), pageLinked]);
const commandLoaded = opensFirstScreen && commandTurn.then(() => Promise.all([pageModules.load(visitOf(FILES.page, "command").start), workerModules.load(commandModules)]));
/** Resolves once other downloads delay neither the cluster nor its first command. */
const usable = Promise.allSettled([live.promise, commandLoaded]);
usable.then(loadFont).catch(() => {});

/** The modules for a scene's other stages and its handles, or for the usual next steps, which a figure doesn't offer. */
const laterModules = isFigure && !location.hash.startsWith("#scene/") ? [] : workerVisit.later;
// Below a scene's still, they arrive while the cluster starts, when the connection would be idle. They would delay a lesson's start.
const visitLoaded = (preview.showsScene ? pageLinked : usable).then(() => Promise.all([workerModules.load(laterModules), pageModules.load(pageVisit.later)]));

/** Loads the page's code for a scene or lesson that is about to open. */
function prepareVisit(key) {
  if (!live.isSet) return;
  pageModules.load(visitOf(FILES.page, key, true).start).catch(() => {});
}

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
  const sent = model.then(async ([module, texts]) => {
    const late = inside ? { texts: inside.late } : { folder: here(FILES.late.folder).href, hashes: FILES.late.hashes, fetched: (await prefetched) || {} };
    workerModules.start(worker, { module, texts, late, expects: await expects });
  });
  sent.catch(({ message }) => worker.dispatchEvent(new ErrorEvent("error", { message })));

  const attend = () => {
    listen("remove");
    said.forEach((event) => worker.dispatchEvent(new event.constructor(event.type, event)));
  };
  return { worker, attend, started };
}

// A release's worker starts from a snapshot with the default cluster.
let waiting = start(!loader.isCompressed && isFirst);

const typeAhead = new TypeAhead();

/** A worker for the page, which listens to it from the same moment on and misses nothing. One that works `aside` is not the
 * one of the cluster that the page shows. */
globalThis.orreryWorker = (aside) => {
  const { worker, attend } = (!aside && waiting) || start();
  watchForGoneFiles(worker, [FILES.worker.start, FILES.worker.script].map(here));
  if (!aside) typeAhead.watch(worker);
  if (!aside) workerModules.loadAheadOfCommands(worker, prepareVisit, commandModules);
  if (!aside) preview.watch(worker);
  if (!aside) offline?.watch(worker);
  if (!aside && isFigure) rememberFigureRun(worker);
  if (!aside) waiting = undefined;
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
globalThis.orreryEditor = (host, state, request, message, worker) => {
  const isNew = host !== editorLink?.host;
  editorLink = { host, state, request, message, worker };
  onEditorLinked();
  // The page may be rendering in the middle of one of CodeMirror's updates.
  if (editorScript) return queueMicrotask(() => editorScript.show(editorLink));
  if (!isNew) return;

  const load = () => editorScript || loadEditor().catch(() => {});
  new IntersectionObserver((entries) => entries.some(({ isIntersecting }) => isIntersecting) && load()).observe(host);
  host.addEventListener("click", load);
};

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
const still = placeholder.host;
const [[bindings], module] = await Promise.all([scripts, page]).catch(downloadFailed);
const instance = await WebAssembly.instantiate(module, bindings.imports());
globalThis.orreryIsComplete = (index) => pageModules.has(index);
// The first screen asks for the code of its hidden panels too.
globalThis.orreryRequestModule = (index) => pageModules.request(index, opensFirstScreen ? usable : Promise.resolve());
pageModules.start(instance);
await pageLinked;
await Promise.all([workerModules.load(currentVisit().worker.start), pageModules.load(currentVisit().page.start)]);
// The worker needs this thread until it has started. After that, it builds its cluster during the page's first render.
if (!isFigure) await waiting.started.promise;
if (still.parentNode === document.body) document.documentElement.append(still);
bindings.start(instance, module);

if (offline) keepOffline().catch(() => {});
else visitLoaded.then(() => loader.finish(), () => {});

/** Loads all other modules, and then has the service worker store the site. */
async function keepOffline() {
  await Promise.all([offline.wanted, usable]);
  await Promise.allSettled([visitLoaded, pageModules.load(FILES.page.visits.link.start)]);
  if (await workerModules.loadAll()) offline.allowPreloading();
  await loader.finish();

  const { keep } = await import(here(FILES.update));
  await keep(here("sw.js"));
}

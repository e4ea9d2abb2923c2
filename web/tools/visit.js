// @ts-check
// node visit.js DIST --manifest WORKER_JSON [--explore] ADDRESS…
// Plays each visit on the site's own worker and its loader, at a fast and a slow pace. An ADDRESS is a URL fragment, a kubectl
// command for the first screen, or a scenario file, which is opened through a share link.
// A visit lasts a few seconds. With --explore, it also plays every stage of its scene
// and presses every handle.
// Prints a line of JSON for each, with its `key` in the manifest and the worker's files: those that it needs until it's `live`,
// `all` that it downloads, and the `missed` modules, which the manifest doesn't provide in time.

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { ModuleDecoder } from "../loader/module-decoder.js";
import { exploreScene } from "./scene-visit.js";
import { VirtualWorker, bundle } from "./virtual-worker.js";
import { FAST_MS, SLOW_MS, Visitor } from "./visitor.js";

const LATE_FOLDER = "late-files/";

const options = /** @type {const} */ ({ explore: { type: "boolean" }, manifest: { type: "string", default: "" } });
const { values, positionals: [dist, ...addresses] } = parseArgs({ options, allowPositionals: true });
const read = (/** @type {string} */ name) => readFileSync(join(dist, name));

/** @type {{ modules: string[], visits: Record<string, { start: number[], later: number[] }> }} */
const manifest = JSON.parse(readFileSync(values.manifest, "utf8"));
const urls = manifest.modules.map((name) => hashedName(name.replace(".bin", "")));
const script = bundle(join(dist, hashedName("worker-start")));
const hashes = Object.fromEntries(readdirSync(join(dist, LATE_FOLDER)).map((name) => /^(.+)\.(\w+)\.yaml$/.exec(name)?.slice(1) ?? []));
const decoder = new ModuleDecoder(read);
/** @type {WebAssembly.Module[]} */
const compiledModules = [];

/** @param {string} stem */
function hashedName(stem) {
  const name = readdirSync(dist).find((name) => name.startsWith(`${stem}-`));
  if (!name) throw new Error(`${dist} has no ${stem}; run \`cargo xtask build\``);
  return name;
}

/** @param {number} index */
function compiled(index) {
  const url = urls[index];
  return (compiledModules[index] ??= new WebAssembly.Module(new Uint8Array(decoder.decode({ url, bases: [urls[0]] }, read(url)))));
}

/**
 * Starts a worker with some of its modules, as `web/loader/start.js` does.
 * @param {number[]} indices
 * @param {number} clockReadMs
 * @param {(url: string) => void} onRequest Called when the worker fetches a file itself.
 */
async function startWorker(indices, clockReadMs, onRequest) {
  class XMLHttpRequest {
    status = 200;
    responseType = "";
    url = "";

    open(/** @type {string} */ _method, /** @type {string} */ url) {
      this.url = url;
    }
    send() {
      onRequest(this.url);
    }
    get response() {
      return this.responseType === "text" ? read(this.url).toString() : read(this.url);
    }
  }

  const events = new EventTarget();
  const globals = {
    XMLHttpRequest,
    addEventListener: events.addEventListener.bind(events),
    reportError(/** @type {unknown} */ error) {
      throw error;
    },
  };
  const worker = new VirtualWorker(script, globals, clockReadMs);
  const post = (/** @type {object} */ loader) => events.dispatchEvent(new MessageEvent("message", { data: { loader } }));

  const modules = urls.map((url, index) => ({ url, module: indices.includes(index) ? compiled(index) : undefined }));
  post({ module: compiled(0), late: { folder: LATE_FOLDER, hashes }, modules });
  await worker.started;
  return { visitor: new Visitor(worker), post };
}

/** @param {string} address */
async function fragmentOf(address) {
  if (!address.endsWith(".yaml")) return address;
  const { visitor } = await startWorker(manifest.visits.link.start, FAST_MS, () => {});
  return visitor.linkTo(readFileSync(address, "utf8"));
}

/** @param {string} address */
async function visit(address) {
  const isCommand = address.startsWith("kubectl ");
  const fragment = isCommand ? "" : await fragmentOf(address);
  const path = isCommand ? "command" : fragment.slice(1);
  const key = [path, path.split("/")[0]].find((key) => key in manifest.visits) ?? "link";
  const { start, later } = manifest.visits[key];
  const live = new Set(start.map((index) => urls[index]));
  const all = new Set([...live, ...later.map((index) => urls[index])]);
  const missed = new Set();
  let handles = 0;

  for (const clockReadMs of [FAST_MS, SLOW_MS]) {
    let isLive = false;
    const { visitor, post } = await startWorker(start, clockReadMs, (url) => {
      if (!isLive) live.add(url);
      all.add(url);
      // The shared module is read again from the browser's cache, as the dictionary.
      if (urls.indexOf(url) > 0) missed.add(url);
    });
    visitor.open(fragment ? { Share: fragment } : "Default");
    if (isCommand) visitor.typeWithAutosave(address);
    visitor.wait();
    isLive = true;
    if (!values.explore) continue;

    for (const index of later) post({ url: urls[index], module: compiled(index) });
    await new Promise((resolve) => setTimeout(resolve));
    handles += exploreScene(visitor);
  }
  return { address, key, handles, live: [...live], all: [...all], missed: [...missed] };
}

for (const address of addresses) console.log(JSON.stringify(await visit(address)));

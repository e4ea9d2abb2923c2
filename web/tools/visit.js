// @ts-check
// node visit.js DIST [FRAGMENT | SCENARIO_FILE]
// Plays the first seconds of a visit on the site's own worker and its loader, and prints the name of each file that the worker
// has to wait for. Nothing is loaded in the background. A scenario file is opened through a share link.

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { ModuleDecoder } from "../loader/module-decoder.js";
import { VirtualWorker, bundle } from "./virtual-worker.js";

const VISIT_MS = 4_000;
const FRAME_MS = 20;
/** The pace of a fast device. A slow one can take other paths, such as those that report progress. */
const CLOCK_READ_MS = 0.1;
/** The number by which the worker asks for the stored files, of which a new visitor has none. */
const FIRST_RUN = 1;
const LATE_FOLDER = "late-files/";

const [dist, address = ""] = process.argv.slice(2);
const read = (/** @type {string} */ name) => readFileSync(join(dist, name));

/**
 * Returns the hashed names of those of these files that the site has. Only a release is split into modules.
 * @param {string[]} stems
 */
function find(...stems) {
  return stems.flatMap((stem) => readdirSync(dist).filter((name) => name.startsWith(`${stem}-`)));
}

/** Returns the message with which `web/loader/start.js` starts a worker. */
function loaderMessage() {
  const bases = find("worker_bg", "worker_scenes");
  const wasm = new ModuleDecoder(read).decode({ url: bases[0], bases }, read(bases[0]));
  const hashes = readdirSync(join(dist, LATE_FOLDER)).map((name) => /^(.+)\.(\w+)\.yaml$/.exec(name)?.slice(1) ?? []);

  return {
    module: new WebAssembly.Module(new Uint8Array(wasm)),
    texts: find("texts").map(read)[0]?.toString(),
    late: { folder: LATE_FOLDER, hashes: Object.fromEntries(hashes) },
    later: find("worker_scenes", "worker_common", "worker_rest").map((url) => ({ url })),
    bases,
  };
}

const script = bundle(join(dist, find("worker-start")[0]));
const loader = loaderMessage();

/**
 * Opens a cluster in a new worker, and lets it run.
 * @param {object | string} start A `protocol::Start`.
 */
async function visit(start) {
  /** @type {Set<string>} */
  const requested = new Set();
  class XMLHttpRequest {
    status = 200;
    responseType = "";
    url = "";

    open(/** @type {string} */ _method, /** @type {string} */ url) {
      this.url = url;
    }
    send() {
      requested.add(this.url);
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
  const worker = new VirtualWorker(script, globals, CLOCK_READ_MS);
  events.dispatchEvent(new MessageEvent("message", { data: { loader } }));
  await worker.started;

  worker.send({ Boot: { start } });
  worker.show("Cluster");
  worker.send({ Files: { Restore: [FIRST_RUN, {}] } });
  if (worker.latest.Ready.show) worker.show();
  worker.run(VISIT_MS, FRAME_MS);
  if (worker.viewFrames.length === 0) throw new Error(`the visit to "${address}" shows no diagram`);
  return { worker, requested };
}

/** @param {string} file */
async function linkTo(file) {
  const { worker } = await visit({ File: readFileSync(file, "utf8") });
  worker.send({ Share: { from_start: true } });
  return worker.latest.Share.fragment;
}

const fragment = address.endsWith(".yaml") ? await linkTo(address) : address;
const { requested } = await visit(fragment ? { Share: fragment } : "Default");
for (const name of requested) console.log(name);

// @ts-check
// node stills.js BINDINGS RENDERER OUT [--images] [--shard 1/2] [SCENE...]
// Writes the files that the site shows without the simulator to OUT: the guide's pages, and the previews of scenes and lessons.
// --images adds the images of embedded diagrams and lessons. --shard does a share of the work, and a scene's name, or `guide/` and a story's, only that one's.
// BINDINGS has the unsplit worker, which plays the clusters. RENDERER has the `stills` binary and the data files.

import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { VirtualWorker, bundle } from "./virtual-worker.js";

/** How long a cluster runs: the default one until it's fully up, and a lesson's until its diagram has arrived. */
const DEFAULT_CLUSTER_MS = 40_000;
const LESSON_MS = 3_000;
const FRAME_MS = 125;

const { values: options, positionals } = parseArgs({
  options: { images: { type: "boolean" }, shard: { type: "string", default: "1/1" } },
  allowPositionals: true,
});
const [bindingsDir, rendererDir, outDir, ...wanted] = positionals;
const script = bundle(join(bindingsDir, "worker.js"));
const module = new WebAssembly.Module(readFileSync(join(bindingsDir, "worker_bg.wasm")));

/** @type {VirtualWorker} */
let worker;
/** @type {object[]} The worker's messages that the renderer hasn't seen. */
let messages = [];

/** The functions that the renderer imports. */
const stillsHost = {
  /** @param {string} name */
  readData(name) {
    const file = join(rendererDir, "data", name);
    return existsSync(file) ? readFileSync(file, "utf8") : undefined;
  },

  /** @param {string} path @param {string} text */
  writeFile(path, text) {
    mkdirSync(dirname(join(outDir, path)), { recursive: true });
    writeFileSync(join(outDir, path), text);
  },

  /** @param {object} command */
  send(command) {
    worker.send(command);
    return messages.splice(0);
  },

  /** @param {number} durationMs */
  pass(durationMs) {
    worker.run(durationMs, durationMs);
    return messages.splice(0);
  },
};
Object.assign(globalThis, { stillsHost });

const bindings = await import(pathToFileURL(join(rendererDir, "stills.js")).href);
bindings.initSync({ module: readFileSync(join(rendererDir, "stills_bg.wasm")) });
const stories = readdirSync(join(rendererDir, "data/guide")).sort();
const renderer = new bindings.Renderer(stories);

/** Replaces the worker, so that no file depends on those before it. */
function startWorker() {
  worker = new VirtualWorker(script, { texts: stillsHost.readData("startup.txt"), late: stillsHost.readData });
  worker.exports.initSync({ module });
  messages = [];
  worker.onMessage = (message) => messages.push(message);
}

/** @param {number} index */
function renderScene(index) {
  startWorker();
  renderer.scene(index);
}

/** @param {number} index */
function renderStory(index) {
  startWorker();
  renderer.story(index);
}

/**
 * @param {string} name
 * @param {string | object} start A `protocol::Start`.
 * @param {number} durationMs
 * @param {string} [view]
 */
function renderImage(name, start, durationMs, view) {
  startWorker();
  worker.send({ Boot: { start } });
  const shown = worker.show(view);
  worker.run(durationMs, FRAME_MS);
  renderer.image(name, shown, worker.viewFrames);
}

/** @type {[name: string, render: () => void][]} */
const jobs = [["the shared files", () => renderer.shared()]];
for (const [index, name] of bindings.scenes().entries()) {
  jobs.push([name, () => renderScene(index)]);
}
for (const [index, name] of stories.entries()) {
  jobs.push([`guide/${name}`, () => renderStory(index)]);
}
for (const name of bindings.lessonNames()) {
  jobs.push([`the text of lesson ${name}`, () => renderer.lesson(name)]);
}
if (options.images) {
  for (const [name, view] of bindings.diagrams()) {
    jobs.push([`the image of diagram ${name}`, () => renderImage(name, "Default", DEFAULT_CLUSTER_MS, view)]);
  }
  for (const name of bindings.lessonNames()) {
    jobs.push([`the image of lesson ${name}`, () => renderImage(`lesson/${name}`, { Lesson: name }, LESSON_MS)]);
  }
}

const [shard, shardCount] = options.shard.split("/").map(Number);
for (const [index, [name, render]] of jobs.entries()) {
  if (index % shardCount !== shard - 1 || (wanted.length > 0 && !wanted.includes(name))) continue;
  try {
    render();
  } catch (cause) {
    throw new Error(`${name} can't be rendered`, { cause });
  }
}

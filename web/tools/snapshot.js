// @ts-check
// node snapshot.js FOLDER
// Starts the default cluster in FOLDER/worker_bg.wasm, and writes that instance's memory to FOLDER/memory.bin.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const [folder] = process.argv.slice(2);
const module = new WebAssembly.Module(readFileSync(join(folder, "worker_bg.wasm")));

// A snapshot can't hold a JavaScript object, and must not depend on the time or the host.
/** @type {WebAssembly.Imports} */
const imports = {};
for (const { module: namespace, name } of WebAssembly.Module.imports(module)) {
  imports[namespace] ??= {};
  imports[namespace][name] = () => {
    throw new Error(`the worker called ${name} before its snapshot`);
  };
}

const worker = /** @type {any} */ (new WebAssembly.Instance(module, imports).exports);
const texts = readFileSync(join(folder, "texts.txt"));
const address = worker.__wbindgen_malloc(texts.length, 1);
new Uint8Array(worker.memory.buffer).set(texts, address);

worker.prepare_snapshot(address, texts.length);
writeFileSync(join(folder, "memory.bin"), new Uint8Array(worker.memory.buffer));

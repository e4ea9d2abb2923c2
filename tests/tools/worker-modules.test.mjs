// @ts-check
// The grouping of the worker's functions into modules, and the stubs that load those.
import assert from "node:assert/strict";
import { test } from "node:test";
import { installStubs } from "../../web/loader/stubs.js";
import { groupFunctions } from "../../web/tools/group-functions.js";

/**
 * Groups three functions. Two visits share the first, and have one each of the others.
 * @param {number[]} sizes
 */
const grouped = (sizes) => groupFunctions([[0, 1], [0, 2]], [1, 1], sizes).map((group) => group.sort()).sort();

test("a visit doesn't download another one's large function", () => {
  assert.deepEqual(grouped([1e6, 1e6, 1e6]), [[0], [1], [2]]);
});

test("a small function doesn't get a module of its own", () => {
  assert.deepEqual(grouped([1e6, 75, 1e6]), [[0, 1], [2]]);
});

test("a stub loads only its own module, once, and repeats the call", () => {
  const signature = [0x60, 2, 0x7e, 0x7e, 1, 0x7e];
  // This module exports `f`, which subtracts two i64 values.
  const wasm = [0, 97, 115, 109, 1, 0, 0, 0, 1, 7, 1, ...signature, 3, 2, 1, 0, 7, 5, 1, 1, 102, 0, 0, 10, 9, 1, 7, 0, 32, 0, 32, 1, 125, 11];
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(Uint8Array.from(wasm)));
  const modules = [...Array(300).keys()];
  const table = new WebAssembly.Table({ element: "anyfunc", initial: modules.length });

  /** @type {number[]} */
  const loaded = [];
  installStubs({ signatures: [signature], types: modules.map(() => 0), modules }, table, (module) => {
    loaded.push(module);
    table.set(module, exports.f);
  });

  for (const slot of [200, 64, 200]) assert.equal(table.get(slot)(7n, 2n), 5n);
  assert.deepEqual(loaded, [200, 64]);
  assert.equal(table.get(0), null);
});

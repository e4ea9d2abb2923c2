// The loader's decoder for compressed modules. Each release build also checks the round trip of its own modules.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Decompressor, decompress } from "../../web/loader/lzma.js";
import { ModuleDecoder } from "../../web/loader/module-decoder.js";
import { FUNCTION_END } from "../../web/loader/stream-format.js";
import { fromStreams } from "../../web/loader/streams.js";
import { randomStream } from "../../web/tools/random.js";
import { toStreams } from "../../web/tools/to-streams.js";

const TEXT = Array.from({ length: 160 }, (_, i) => `pod-${(i * i) % 23} ${i % 5 ? "Running" : "Pending"} node-${i % 3}\n`).join("");
/** The text as a `.lzma` file, which `xz -d` also accepts. */
const PACKED = Buffer.from(
  "BAAAgABYDQAAAAAAAAA4HKeyYO3xHqLGr8V4N8WHpi2gGw9SkCVqyFHUqCJm81RTlZohOY9eFvmUBXdP4z1tRm3CO9ka0oOZPxr8vQVcvcqjj+ukGTUL+A3Z38AiIFK6uvfPTsTlTCZlpJ6iglFz2LxQ0D0ns12HmliQBgLicSJulWSxHXeWAPPFL0w2ADtbtWdLqjCOT6530jnJajBT+3Q5YUdyCWkrQb4hEqrMZ885Aj6ZRUvcH/bCVjgZk2zg2gwYDfE6lCgOlgjBSoHys1SLTzZkKRubQ44SUhSVJbEm+WvSyJsJOJ3NDTNXCTwtwKv6mL4tZU8N9yAZmpX9uiQ+eNOAInl+81UmGPX+X4JfojU14emysJZQdr6Z2I/DwA==",
  "base64",
);

const HEADER = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0];
/** A module with only a code section, which has one function without locals. */
const moduleWith = (code) => Uint8Array.from([...HEADER, 10, code.length + 3, 1, code.length + 1, 0, ...code]);

test("an LZMA file is decompressed", () => {
  assert.equal(new TextDecoder().decode(decompress(PACKED)), TEXT);
});

test("a file can arrive in chunks of any size", () => {
  for (let size = 1; size < PACKED.length; size++) {
    const decompressor = new Decompressor();
    for (let at = 0; at < PACKED.length; at += size) decompressor.write(PACKED.subarray(at, at + size));
    assert.equal(new TextDecoder().decode(decompressor.finish()), TEXT);
  }
});

test("a truncated file and an error page are rejected", () => {
  assert.throws(() => decompress(PACKED.subarray(0, -20)), /damaged/);
  assert.throws(() => decompress(Buffer.from("<!doctype html><title>Not found</title>")), /not a supported/);
});

test("opcodes and their immediates go into separate streams", () => {
  const streams = toStreams(moduleWith([0x10, 5, 0x21, 7, 0x10, 6, 0x21, 8, 0x0b]));
  assert.deepEqual([...streams.slice(-10)], [0x10, 0x21, 0x10, 0x21, 0x0b, FUNCTION_END, 5, 6, 7, 8]);
});

test("each instruction that copies the next word of a struct takes one byte", () => {
  const copy = (offset) => [0x20, 3, 0x20, 4, 0x29, 3, offset, 0x37, 3, 40 + offset];
  const [one, two] = [[16], [16, 24]].map((offsets) => moduleWith([0x22, 3, ...offsets.flatMap(copy)]));
  assert.equal(toStreams(two).length - toStreams(one).length, 4);
  assert.deepEqual(fromStreams(toStreams(two)), two);
});

test("padded and extreme numbers, and any alignment, survive the round trip", () => {
  const numbers = [[0x80, 0], [0xc0, 0], [0x7f], [0x80, 0x80, 0xc0, 0], [0xff, 0xff, 0xff, 0xff, 0x0f], [0x80, 0x80, 0x80, 0x80, 0x78]];
  for (const opcode of [[0x41], [0x42], [0x20], [0x29, 0], [0x29, 3], [0x29, 4]]) {
    const wasm = moduleWith(numbers.flatMap((number) => [...opcode, ...number, 0x6a]));
    assert.deepEqual(fromStreams(toStreams(wasm)), wasm);
  }
});

test("unknown instructions and truncated modules survive the round trip", () => {
  const random = randomStream(1);
  for (let round = 0; round < 2000; round++) {
    const whole = moduleWith(Array.from({ length: random(100) }, () => random(256)));
    for (const wasm of [whole, whole.slice(0, random(whole.length))]) assert.deepEqual(fromStreams(toStreams(wasm)), wasm);
  }
});

/** Two small modules as `compress.js` packs them. The second has the first as its preset dictionary. */
const BASE = { url: "base", bases: ["base"], wasm: moduleWith([0x20, 5, 0x41, 7, 0x10, 9, 0x1a, 0x0b]), packed: "BAAAAAFNAAAAAAAAAAAAaMEGFd9OHMTb0zdKXm//cz4DZ/5TymoONcvbJhXs1Hyj0GjyAA==" };
const LATER = { url: "later", bases: ["base"], wasm: moduleWith([0x20, 5, 0x41, 7, 0x10, 9, 0x1a, 0x01, 0x0b]), packed: "BAAAAAFOAAAAAAAAAACiYX0bjIZDDswqVWeXfOAA" };
const bytesOf = ({ packed }) => Buffer.from(packed, "base64");

test("a module's dictionary is fetched only if the decoder hasn't seen it", () => {
  const fetched = [];
  const newDecoder = () => new ModuleDecoder((url) => fetched.push(url) && bytesOf(BASE));

  const decoder = newDecoder();
  assert.deepEqual(decoder.decode(BASE, bytesOf(BASE)), BASE.wasm);
  assert.deepEqual(decoder.decode(LATER, bytesOf(LATER)), LATER.wasm);
  assert.deepEqual(fetched, []);

  assert.deepEqual(newDecoder().decode(LATER, bytesOf(LATER)), LATER.wasm);
  assert.deepEqual(fetched, ["base"]);
});

test("a download can begin before that of its dictionary has ended", () => {
  const decoder = new ModuleDecoder(() => assert.fail("nothing has to be fetched"));

  decoder.write(0, BASE, bytesOf(BASE));
  decoder.write(1, LATER, bytesOf(LATER).subarray(0, 10));
  assert.deepEqual(decoder.write(0, BASE, null), BASE.wasm);
  decoder.write(1, LATER, bytesOf(LATER).subarray(10));
  assert.deepEqual(decoder.write(1, LATER, null), LATER.wasm);
});

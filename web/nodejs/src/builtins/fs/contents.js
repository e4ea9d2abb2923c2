// @ts-check
// Synchronous reading and writing, by path or descriptor. Each export becomes a function of `fs`.

import { call, fromWire, invalidType, limit, systemError, toWire } from "../../core/index.js";
import { chmod, stat } from "./entries.js";
import { absolute, callOnPath, fileError, optionsOf } from "./paths.js";

const STANDARD_STREAMS = ["/dev/stdin", "/dev/stdout", "/dev/stderr"];

/** @type {Map<number, {path: string, flags: string, position: number}>} */
const descriptors = new Map(
  STANDARD_STREAMS.map((path, fd) => [fd, { path, flags: fd === 0 ? "r" : "a", position: 0 }]),
);
let lastDescriptor = 16;
let standardInput = Buffer.alloc(0);

/**
 * @param {number} fd
 * @param {string} syscall
 */
function descriptor(fd, syscall) {
  const file = descriptors.get(fd);
  if (!file || (syscall === "write" && file.flags === "r")) throw systemError("EBADF", syscall, { path: undefined });
  return file;
}

/** @param {unknown} path */
function load(path) {
  if (path !== "/dev/stdin") return fromWire(callOnPath("open", path, { op: "readFile" }));
  standardInput = Buffer.concat([standardInput, fromWire(call({ op: "readStdin" }))]);
  return standardInput;
}

/**
 * @param {any} path
 * @param {string | Uint8Array} data
 * @param {boolean} append
 */
function store(path, data, append) {
  const fd = STANDARD_STREAMS.indexOf(path);
  if (fd > 0) call(toWire({ op: "write", fd }, data));
  else callOnPath("open", path, toWire({ op: "writeFile", append }, data));
}

/**
 * @param {unknown} data
 * @param {BufferEncoding} [encoding]
 */
function toBytes(data, encoding) {
  if (typeof data === "string") return Buffer.from(data, encoding);
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  // Before Node.js 14, any value was converted to a string.
  if (parseInt(process.versions.node) < 14) return Buffer.from(String(data));
  throw invalidType("data", "string or an instance of Buffer, TypedArray, or DataView", data);
}

/** @param {unknown} path */
function requireAbsent(path) {
  if (stat(path, { throwIfNoEntry: false })) throw fileError("EEXIST", "open", path);
}

/**
 * @param {unknown} file
 * @param {any} [options]
 */
export function readFile(file, options) {
  const { encoding, flag = "r" } = optionsOf(options);
  if (flag[0] !== "r") close(open(file, flag));
  const bytes = load(typeof file === "number" ? descriptor(file, "read").path : file);
  return encoding ? bytes.toString(encoding) : bytes;
}

/**
 * @param {unknown} file
 * @param {unknown} data
 * @param {any} [options]
 */
export function writeFile(file, data, options) {
  const { encoding, flag = "w", mode } = optionsOf(options);
  const bytes = toBytes(data, encoding);
  if (typeof file === "number") return void write(file, bytes);

  if (flag.includes("x")) requireAbsent(file);
  const setsMode = mode !== undefined && !stat(file, { throwIfNoEntry: false });
  store(file, bytes, flag[0] === "a");
  if (setsMode) chmod(file, mode);
}

/**
 * @param {unknown} file
 * @param {unknown} data
 * @param {any} [options]
 */
export function appendFile(file, data, options) {
  writeFile(file, data, { flag: "a", ...optionsOf(options) });
}

/**
 * @param {unknown} source
 * @param {unknown} destination
 */
export function copyFile(source, destination, mode = 0) {
  if (mode & 1) requireAbsent(destination);
  store(destination, load(source), false);
}

/** @param {unknown} path */
export function truncate(path, length = 0) {
  const bytes = Buffer.alloc(length);
  load(path).copy(bytes);
  store(path, bytes, false);
}

/**
 * @param {any} path
 * @param {string | number} flags
 */
export function open(path, flags = "r") {
  if (STANDARD_STREAMS.includes(path)) return STANDARD_STREAMS.indexOf(path);
  if (typeof flags === "number") throw limit("numeric flags of fs.open");

  if (flags[0] === "r") callOnPath("open", path, { op: "access", mode: flags.includes("+") ? 6 : 4 });
  else writeFile(path, "", { flag: flags });
  descriptors.set(++lastDescriptor, { path: absolute(path), flags, position: 0 });
  return lastDescriptor;
}

/** @param {number} fd */
export function close(fd) {
  descriptor(fd, "close");
  if (fd >= STANDARD_STREAMS.length) descriptors.delete(fd);
}

/** @param {number} fd */
export function fstat(fd) {
  return stat(descriptor(fd, "fstat").path);
}

/** @param {number} fd */
export function fsync(fd) {
  descriptor(fd, "fsync");
}

/** @param {number} fd */
export function ftruncate(fd, length = 0) {
  truncate(descriptor(fd, "ftruncate").path, length);
}

/**
 * Reads the arguments `offset`, `length` and `position`, which may also be one object.
 * @param {Uint8Array} buffer
 * @param {any[]} args
 */
function rangeOf(buffer, args) {
  const { offset, length, position } =
    args[0] && typeof args[0] === "object" ? args[0] : { offset: args[0], length: args[1], position: args[2] };
  return {
    bytes: buffer.subarray(offset ?? 0).subarray(0, length ?? Infinity),
    position: (position ?? -1) < 0 ? undefined : Number(position),
  };
}

/**
 * @param {number} fd
 * @param {Uint8Array} buffer
 * @param {any[]} args
 */
export function read(fd, buffer, ...args) {
  const file = descriptor(fd, "read");
  const { bytes, position } = rangeOf(buffer, args);
  const data = load(file.path)
    .subarray(position ?? file.position)
    .subarray(0, bytes.length);
  bytes.set(data);
  if (position === undefined) file.position += data.length;
  return data.length;
}

/**
 * @param {number} fd
 * @param {unknown} data
 * @param {any[]} args
 */
export function write(fd, data, ...args) {
  const file = descriptor(fd, "write");
  const { bytes, position } =
    typeof data === "string" ? rangeOf(toBytes(data, args[1]), [{ position: args[0] }]) : rangeOf(toBytes(data), args);
  const start = position ?? file.position;

  if (file.flags[0] === "a" || start === call({ op: "stat", path: file.path }).size) {
    store(file.path, bytes, true);
  } else {
    const before = load(file.path);
    const after = new Uint8Array(Math.max(before.length, start + bytes.length));
    after.set(before);
    after.set(bytes, start);
    store(file.path, after, false);
  }

  if (position === undefined) file.position += bytes.length;
  return bytes.length;
}

// @ts-check
// The `fs` module. The callback and promise APIs are derived from the synchronous operations.
//
// Known deviations: there are no hard links or owners to change, a descriptor refers to its path, and watchers poll.

import { promisify } from "node:util";
import { builtin, defer, invalidType } from "../core/index.js";
import * as contents from "./fs/contents.js";
import * as entries from "./fs/entries.js";
import { Dirent, Stats } from "./fs/stats.js";
import { ReadStream, WriteStream } from "./fs/streams.js";
import * as watchers from "./fs/watch.js";

const constants = {
  F_OK: 0, X_OK: 1, W_OK: 2, R_OK: 4, COPYFILE_EXCL: 1,
  O_RDONLY: 0, O_WRONLY: 1, O_RDWR: 2, O_CREAT: 64, O_EXCL: 128, O_TRUNC: 512, O_APPEND: 1024,
};

/** @param {unknown} path */
function existsSync(path) {
  try {
    return entries.stat(path, { throwIfNoEntry: false }) !== undefined;
  } catch {
    return false;
  }
}

/** @type {Record<string, any>} */
const promises = { constants };

/** @type {Record<string, any>} */
const fs = {
  ...constants, ...watchers, constants, promises, existsSync, Dirent, Stats, ReadStream, WriteStream,
  /** @param {unknown} path @param {(exists: boolean) => void} callback */
  exists: (path, callback) => defer(() => callback(existsSync(path))),
  /** @param {unknown} path @param {any} [options] */
  createReadStream: (path, options) => new ReadStream(path, options),
  /** @param {unknown} path @param {any} [options] */
  createWriteStream: (path, options) => new WriteStream(path, options),
};

/** @param {Function} operation */
function withCallback(operation) {
  return (/** @type {any[]} */ ...args) => {
    // Before Node.js 10, every callback was optional.
    const isOptional = operation === contents.close || parseInt(process.versions.node) < 10;
    if (isOptional && typeof args.at(-1) !== "function") args.push((/** @type {unknown} */ error) => { if (error) throw error; });
    const callback = args.pop();
    if (typeof callback !== "function") throw invalidType("cb", "function", callback);

    try {
      const result = operation(...args);
      const results = operation === contents.read || operation === contents.write ? [result, args[1]] : [result];
      defer(() => callback(null, ...results));
    } catch (error) {
      if (error instanceof TypeError) throw error;
      defer(() => callback(error));
    }
  };
}

for (const [name, operation] of Object.entries({ ...contents, ...entries })) {
  fs[`${name}Sync`] = operation;
  fs[name] = withCallback(operation);
  promises[name] = promisify(fs[name]);
}
fs.exists[promisify.custom] = async (/** @type {unknown} */ path) => existsSync(path);
fs.realpath.native = fs.realpath;
fs.realpathSync.native = fs.realpathSync;

/** @param {number} fd */
function fileHandle(fd) {
  /** @type {Record<string, (...args: any[]) => unknown>} */
  const methods = {
    close: () => promises.close(fd),
    stat: () => promises.fstat(fd),
    sync: () => promises.fsync(fd),
    truncate: (length) => promises.ftruncate(fd, length),
    readFile: (options) => promises.readFile(fd, options),
    writeFile: (data, options) => promises.writeFile(fd, data, options),
    appendFile: (data, options) => promises.appendFile(fd, data, options),
    read: async (buffer, ...args) => ({ bytesRead: await promises.read(fd, buffer, ...args), buffer }),
    write: async (buffer, ...args) => ({ bytesWritten: await promises.write(fd, buffer, ...args), buffer }),
    createReadStream: (options) => new ReadStream(undefined, { ...options, fd }),
    createWriteStream: (options) => new WriteStream(undefined, { ...options, fd }),
    readLines: (options) => builtin("readline").createInterface(methods.createReadStream(options)),
  };
  return { fd, ...methods };
}

const openDescriptor = promises.open;
promises.open = (/** @type {unknown[]} */ ...args) => openDescriptor(...args).then(fileHandle);

export default fs;

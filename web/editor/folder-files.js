// @ts-check
// Reads dropped or chosen folders into the form in which the worker takes them.

const FILES_MAX = 5000;
const BYTES_MAX = 32 * 1024 * 1024;
/** Large paths that no application or course needs, including the npm package that `course new` copies. */
const SKIPPED = /(^|\/)(\.git\/|node_modules\/|\.github\/orrery-playground-[^/]*\.tgz$)/;
/** The code point that stands for byte 0 in a file that isn't UTF-8. */
const FIRST_BYTE = 0x10ff00;

/**
 * @typedef {{name: string, files: [path: string, text: string][]}} FolderFiles
 * @typedef {[path: string, file: File]} Found
 */

/** @param {string} text */
export const isBinary = (text) => /[\u{10ff00}-\u{10ffff}]/u.test(text);

/** @param {string} name */
export const isArchive = (name) => /\.(tgz|gz|tar|zip)$/.test(name);

/**
 * Converts bytes to a string from which the worker gets the same bytes back.
 * @param {ArrayBuffer} buffer
 */
export function decode(buffer) {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(buffer);
  } catch {
    const characters = Array.from({ length: 256 }, (_, byte) => String.fromCodePoint(byte < 0x80 ? byte : FIRST_BYTE + byte));
    return Array.from(new Uint8Array(buffer), (byte) => characters[byte]).join("");
  }
}

/**
 * Adds the files at or below an entry, and stops soon after there are too many.
 * @param {FileSystemEntry} entry
 * @param {Found[]} found
 * @param {string[]} unreadable Gets the paths that the browser can't open, such as broken symlinks.
 */
async function walk(entry, found, unreadable) {
  if (found.length > FILES_MAX || SKIPPED.test(`${entry.name}/`)) return;
  const path = entry.fullPath.replace(/^\//, "");

  try {
    if (entry.isFile) {
      found.push([path, await new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject))]);
      return;
    }

    const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
    // A reader returns a directory in batches, and then an empty one.
    for (let batch; (batch = await new Promise((resolve, reject) => reader.readEntries(resolve, reject))).length > 0; ) {
      for (const child of batch) await walk(child, found, unreadable);
    }
  } catch {
    unreadable.push(path);
  }
}

/**
 * Reads files and folders. If everything is in one folder, paths are relative to it.
 * @param {(File | FileSystemEntry)[]} sources
 * @returns {Promise<{folder: FolderFiles, unreadable: string[]} | undefined>} `undefined` if they exceed the limits.
 */
export async function readFolder(sources) {
  /** @type {Found[]} */
  const all = [];
  /** @type {string[]} */
  const unreadable = [];
  for (const source of sources) {
    if (source instanceof File) all.push([source.webkitRelativePath || source.name, source]);
    else await walk(source, all, unreadable);
  }

  const found = all.filter(([path]) => !SKIPPED.test(path));
  if (found.length > FILES_MAX || found.reduce((sum, [, file]) => sum + file.size, 0) > BYTES_MAX) return undefined;

  const top = found[0]?.[0].split("/")[0];
  const name = found.every(([path]) => path.startsWith(`${top}/`)) ? (top ?? "") : "";
  /** @type {FolderFiles["files"]} */
  const files = [];
  for (const [path, file] of found) {
    const contents = await file.arrayBuffer().catch(() => undefined);
    if (contents) files.push([name ? path.slice(name.length + 1) : path, decode(contents)]);
    else unreadable.push(path);
  }
  return { folder: { name, files }, unreadable };
}

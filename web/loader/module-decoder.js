// @ts-check
// Turns downloaded files into wasm modules. A binary's later files use its first ones as their preset dictionary,
// because they repeat much of that code.
import { Decompressor, decompress } from "./lzma.js";
import { fromStreams } from "./streams.js";

const WASM_MAGIC = 0x0061736d;

/**
 * A file's URL. `bases` has the URLs of the files that make up the dictionary. Each of those uses only the ones before it.
 * @typedef {{ url: string, bases: string[] }} ModuleFile
 */

/**
 * The test server may send a module that is already decompressed.
 * @param {Uint8Array} bytes
 */
function isWasm(bytes) {
  return bytes.length >= 4 && new DataView(bytes.buffer, bytes.byteOffset).getUint32(0) === WASM_MAGIC;
}

/** @param {Uint8Array[]} parts */
function concatenated(parts) {
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let offset = 0;
  for (const part of parts) {
    bytes.set(part, offset);
    offset += part.length;
  }
  return bytes;
}

/** Decodes the modules of one build, whole or as they download. */
export class ModuleDecoder {
  /**
   * The decompressed files that make up the dictionary, by URL.
   * @type {Map<string, Uint8Array>}
   */
  #bases = new Map();
  /**
   * The downloads in progress, by number. `chunks` has what the decompressor hasn't been given yet.
   * @type {Map<number, { chunks: Uint8Array[], decompressor?: Decompressor }>}
   */
  #downloads = new Map();

  /** @param {(url: string) => Uint8Array} fetchFile Gets a file of the dictionary that this decoder hasn't seen. */
  constructor(fetchFile) {
    this.fetchFile = fetchFile;
  }

  /**
   * Returns the module in a whole file.
   * @param {ModuleFile} file
   * @param {Uint8Array} bytes
   */
  decode(file, bytes) {
    return isWasm(bytes) ? bytes : this.#restore(file, decompress(bytes, this.#dictionaryOf(file)));
  }

  /**
   * Takes the next chunk of a download. After the last one comes `null`, which returns the module.
   * @param {number} number Tells the downloads apart, also the attempts at one file.
   * @param {ModuleFile} file
   * @param {Uint8Array | null} chunk
   */
  write(number, file, chunk) {
    const download = this.#downloads.get(number) ?? { chunks: [] };

    if (!chunk) {
      this.#downloads.delete(number);
      const { chunks, decompressor } = download;
      return decompressor ? this.#restore(file, decompressor.finish()) : this.decode(file, concatenated(chunks));
    }

    this.#downloads.set(number, download);
    download.chunks.push(chunk);

    // The dictionary's own download may not have ended yet.
    const canStart = !isWasm(download.chunks[0]) && basesOf(file).every((url) => this.#bases.has(url));
    if (canStart) download.decompressor ??= new Decompressor(this.#dictionaryOf(file));
    if (download.decompressor) download.decompressor.write(concatenated(download.chunks.splice(0)));
    return undefined;
  }

  /** @param {ModuleFile} file */
  #dictionaryOf(file) {
    /** @type {Uint8Array[]} */
    const parts = [];
    for (const url of basesOf(file)) {
      const streams = this.#bases.get(url) ?? decompress(this.fetchFile(url), concatenated(parts));
      this.#bases.set(url, streams);
      parts.push(streams);
    }
    return concatenated(parts);
  }

  /**
   * @param {ModuleFile} file
   * @param {Uint8Array} streams
   */
  #restore(file, streams) {
    if (file.bases.includes(file.url)) this.#bases.set(file.url, streams);
    return fromStreams(streams);
  }
}

/**
 * Returns the URLs of the files that a file needs.
 * @param {ModuleFile} file
 */
function basesOf({ url, bases }) {
  return bases.includes(url) ? bases.slice(0, bases.indexOf(url)) : bases;
}

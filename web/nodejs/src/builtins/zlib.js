// @ts-check
// Gzip and Deflate for the `zlib` module, from fflate.
//
// Known deviations: compressed bytes differ from zlib's, and a stream produces its output when its input ends.

import { Transform } from "node:stream";
import { builtin, defer } from "../core/index.js";

/** fflate's function for each of zlib's classes. */
const CODECS = {
  Gzip: "gzipSync",
  Gunzip: "gunzipSync",
  Deflate: "zlibSync",
  Inflate: "unzlibSync",
  DeflateRaw: "deflateSync",
  InflateRaw: "inflateSync",
  Unzip: "decompressSync",
};

const constants = {
  Z_NO_FLUSH: 0,
  Z_SYNC_FLUSH: 2,
  Z_FINISH: 4,
  Z_BEST_SPEED: 1,
  Z_BEST_COMPRESSION: 9,
  Z_DEFAULT_COMPRESSION: -1,
};

/** @type {Record<string, unknown>} */
const zlib = { constants, ...constants };

/** @param {(input: Buffer, done: any) => void} convert */
function createStream(convert) {
  /** @type {Buffer[]} */
  const chunks = [];
  const stream = new Transform({
    transform(chunk, _encoding, done) {
      chunks.push(chunk);
      done();
    },
    flush: (done) => convert(Buffer.concat(chunks), done),
  });
  return Object.assign(stream, { flush() {}, close: () => stream.destroy() });
}

for (const [name, codec] of Object.entries(CODECS)) {
  /** @param {Buffer | string} input */
  const convertSync = (input) => {
    const bytes = new Uint8Array(Buffer.from(input));
    try {
      return Buffer.from(builtin("internal/deflate")[codec](bytes, { mtime: 0 }));
    } catch (error) {
      throw Object.assign(/** @type {Error} */ (error), { errno: -3, code: "Z_DATA_ERROR" });
    }
  };

  /**
   * @param {Buffer | string} input
   * @param {any[]} args
   */
  const convert = (input, ...args) => {
    const callback = args.pop();
    try {
      const output = convertSync(input);
      defer(() => callback(null, output));
    } catch (error) {
      defer(() => callback(error));
    }
  };

  const method = name[0].toLowerCase() + name.slice(1);
  zlib[method] = convert;
  zlib[`${method}Sync`] = convertSync;
  zlib[`create${name}`] = () => createStream(convert);
}

export default zlib;

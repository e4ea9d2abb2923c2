// @ts-check
// The `stream` module, which readable-stream extracts from Node.js, without the adapters for web streams.

import Stream from "npm:readable-stream/lib/stream.js";
import { builtin, unsupported } from "../core/index.js";

/**
 * @param {ReadableStream} source
 * @param {object} [options]
 */
Stream.Readable.fromWeb = (source, options) => Stream.Readable.from(source, { objectMode: false, ...options });
/** @param {AsyncIterable<unknown>} source */
Stream.Readable.toWeb = (source) => builtin("stream/web").ReadableStream.from(source);

for (const name of ["Writable", "Duplex"]) {
  for (const method of ["fromWeb", "toWeb"]) Stream[name][method] = unsupported(`stream.${name}.${method}`);
}

export default Stream;

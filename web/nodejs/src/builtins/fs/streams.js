// @ts-check
// File streams.

import { Readable, Writable } from "node:stream";
import { defer } from "../../core/index.js";
import { close, open, readFile, write } from "./contents.js";
import { optionsOf } from "./paths.js";

/** @typedef {(error?: any) => void} Done */

/**
 * @param {() => void} operation
 * @param {Done} done
 */
function attempt(operation, done) {
  try {
    operation();
  } catch (error) {
    return done(error);
  }
  done();
}

/**
 * The stream options that open the file first and close it last.
 * @param {unknown} path
 * @param {Record<string, any>} options
 */
function lifecycle(path, { fd, flags, autoClose = true, signal }) {
  return {
    signal,
    autoDestroy: autoClose,
    /**
     * @this {any}
     * @param {Done} done
     */
    construct(done) {
      attempt(
        () => (this.fd = fd ?? open(path, flags)),
        (error) =>
          defer(() => {
            done(error);
            if (error) return;
            this.emit("open", this.fd);
            this.emit("ready");
          }),
      );
    },
    /**
     * @this {any}
     * @param {Error | null} error
     * @param {Done} done
     */
    destroy(error, done) {
      attempt(
        () => this.fd >= 0 && close(this.fd),
        (closeError) => done(error ?? closeError),
      );
    },
  };
}

export class ReadStream extends Readable {
  fd = -1;
  bytesRead = 0;
  /** @type {Buffer | undefined} */
  #contents;

  /**
   * @param {unknown} path
   * @param {any} [options]
   */
  constructor(path, options) {
    const { encoding, highWaterMark = 65536, start = 0, end = Infinity, ...rest } = optionsOf(options);
    super({ encoding, highWaterMark, ...lifecycle(path, rest) });
    this.path = path;
    this.start = start;
    this.end = end;
  }

  /** @param {number} size */
  _read(size) {
    this.#contents ??= /** @type {Buffer} */ (readFile(this.fd)).subarray(this.start, this.end + 1);
    const chunk = this.#contents.subarray(this.bytesRead, this.bytesRead + size);
    this.bytesRead += chunk.length;
    defer(() => this.push(chunk.length > 0 ? chunk : null));
  }

  /** @param {Done} [callback] */
  close(callback) {
    if (callback) this.once("close", callback);
    this.destroy();
  }
}

export class WriteStream extends Writable {
  fd = -1;
  bytesWritten = 0;

  /**
   * @param {unknown} path
   * @param {any} [options]
   */
  constructor(path, options) {
    const { encoding, start, ...rest } = optionsOf(options);
    super({ defaultEncoding: encoding, ...lifecycle(path, { flags: "w", ...rest }) });
    this.path = path;
    this.start = start;
  }

  /**
   * @param {Buffer} chunk
   * @param {string} _encoding
   * @param {Done} done
   */
  _write(chunk, _encoding, done) {
    const position = this.start === undefined ? undefined : this.start + this.bytesWritten;
    attempt(() => (this.bytesWritten += write(this.fd, chunk, { position })), done);
  }

  /** @param {Done} [callback] */
  close(callback) {
    if (callback) this.once("close", callback);
    this.end();
  }
}

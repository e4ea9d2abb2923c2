// @ts-check
// TextEncoder and TextDecoder, for the encodings that Buffer has.

import { StringDecoder } from "node:string_decoder";
import { codedError, encodeUtf8, limit } from "../../core/index.js";

export class TextEncoder {
  encoding = "utf-8";

  encode(text = "") {
    return new Uint8Array(encodeUtf8(String(text)));
  }

  /**
   * @param {string} text
   * @param {Uint8Array} target
   */
  encodeInto(text, target) {
    const fitting = new StringDecoder().write(Buffer.from(text).subarray(0, target.length));
    const bytes = this.encode(fitting);
    target.set(bytes);
    return { read: fitting.length, written: bytes.length };
  }
}

export class TextDecoder {
  #decoder;
  #isAtStart = true;

  constructor(label = "utf-8", { fatal = false, ignoreBOM = false } = {}) {
    const encoding = label.toLowerCase().replace("utf8", "utf-8").replace("iso-8859-1", "latin1");
    if (!Buffer.isEncoding(encoding)) throw limit(`the text encoding ${label}`);
    this.encoding = encoding;
    this.fatal = fatal;
    this.ignoreBOM = ignoreBOM;
    this.#decoder = new StringDecoder(encoding);
  }

  /** @param {ArrayBuffer | ArrayBufferView} input */
  decode(input = new ArrayBuffer(0), { stream = false } = {}) {
    const bytes = ArrayBuffer.isView(input)
      ? Buffer.from(input.buffer, input.byteOffset, input.byteLength)
      : Buffer.from(input);
    const text = stream ? this.#decoder.write(bytes) : this.#decoder.end(bytes);
    if (this.fatal && text.includes("\ufffd") && !bytes.includes("\ufffd")) {
      throw codedError(
        "ERR_ENCODING_INVALID_ENCODED_DATA",
        `The encoded data was not valid for encoding ${this.encoding}`,
        TypeError,
      );
    }

    const skipsBom = this.#isAtStart && !this.ignoreBOM && text.startsWith("\ufeff");
    this.#isAtStart = !stream || (this.#isAtStart && !text);
    return skipsBom ? text.slice(1) : text;
  }
}

// @ts-check
// The `stream/web` module.

import * as streams from "npm:web-streams-polyfill";

class TextDecoderStream extends streams.TransformStream {
  /** @param {string} [label] */
  constructor(label) {
    const decoder = new TextDecoder(label);
    /**
     * @param {string} text
     * @param {TransformStreamDefaultController} controller
     */
    const emit = (text, controller) => text && controller.enqueue(text);
    /** @type {Transformer} */
    const transformer = {
      transform: (chunk, controller) => void emit(decoder.decode(chunk, { stream: true }), controller),
      flush: (controller) => void emit(decoder.decode(), controller),
    };
    super(transformer);
  }
}

export default { ...streams, TextDecoderStream };

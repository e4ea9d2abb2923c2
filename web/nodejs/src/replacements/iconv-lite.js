// @ts-check
// Replaces iconv-lite, whose tables are larger than Express, with the encodings of TextDecoder.

/** @param {string} encoding */
export function getDecoder(encoding) {
  const decoder = new TextDecoder(encoding);
  return {
    write: (/** @type {Buffer} */ chunk) => decoder.decode(chunk, { stream: true }),
    end: () => decoder.decode(),
  };
}

/**
 * @param {Buffer} bytes
 * @param {string} encoding
 */
export const decode = (bytes, encoding) => new TextDecoder(encoding).decode(bytes);

/** Accepts every name, so that decoding reports a missing encoding as Orrery's limit. */
export const encodingExists = () => true;

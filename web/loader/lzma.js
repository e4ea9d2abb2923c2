// @ts-check
// A decoder for the `.lzma` format, following the specification in the LZMA SDK. Browsers have no built-in one.
// It requires a header with the uncompressed size, and no position bits (`lp` and `pb` are 0).

const HEADER_BYTES = 13;
/** The first state that follows a match rather than a literal. */
const AFTER_MATCH = 7;
/** The offsets of the probability tables in one array. */
const IS_MATCH = 0, IS_REP = 12, IS_REP0 = 24, IS_REP1 = 36, IS_REP2 = 48, IS_LONG_REP0 = 60;
const SLOTS = 72, SHORT_DISTANCES = 328, ALIGN = 444, LENGTHS = 460, REP_LENGTHS = 734, LITERALS = 1008;

/** Decodes bits with adaptive probabilities. */
class RangeDecoder {
  /**
   * @param {Uint8Array} input
   * @param {number} probabilities How many probabilities the model has.
   */
  constructor(input, probabilities) {
    this.input = input;
    this.at = HEADER_BYTES + 5;
    // Both are unsigned, but are stored as signed 32-bit integers, which JavaScript engines don't box.
    this.range = -1;
    this.code = new DataView(input.buffer, input.byteOffset).getInt32(HEADER_BYTES + 1);
    this.probabilities = new Uint16Array(probabilities).fill(1024);
  }

  normalize() {
    if (this.range >>> 24) return;
    this.range <<= 8;
    this.code = (this.code << 8) | this.input[this.at++];
  }

  /** @param {number} index */
  bit(index) {
    const probability = this.probabilities[index];
    const bound = Math.imul(this.range >>> 11, probability);
    let bit = 0;
    if (this.code >>> 0 < bound >>> 0) {
      this.range = bound;
      this.probabilities[index] = probability + ((2048 - probability) >> 5);
    } else {
      this.range = (this.range - bound) | 0;
      this.code = (this.code - bound) | 0;
      this.probabilities[index] = probability - (probability >> 5);
      bit = 1;
    }
    this.normalize();
    return bit;
  }

  /**
   * Decodes a number, starting with its highest bit.
   * @param {number} table
   * @param {number} bits
   */
  tree(table, bits) {
    let node = 1;
    for (let left = bits; left > 0; left--) node = (node << 1) | this.bit(table + node);
    return node - (1 << bits);
  }

  /**
   * Decodes a number, starting with its lowest bit.
   * @param {number} table
   * @param {number} bits
   */
  reverseTree(table, bits) {
    let value = 0;
    for (let place = 0, node = 1; place < bits; place++) {
      const bit = this.bit(table + node);
      node = (node << 1) | bit;
      value |= bit << place;
    }
    return value;
  }

  /**
   * Decodes a byte.
   * @param {number} table
   * @param {number} expected The byte that would have continued the previous match, or -1.
   */
  literal(table, expected) {
    let node = 1;
    for (let place = 7, agrees = expected >= 0; place >= 0; place--) {
      const expectedBit = (expected >> place) & 1;
      const bit = this.bit(table + node + (agrees ? (1 + expectedBit) << 8 : 0));
      agrees &&= bit === expectedBit;
      node = (node << 1) | bit;
    }
    return node & 0xff;
  }

  /** @param {number} table */
  length(table) {
    if (!this.bit(table)) return 2 + this.tree(table + 2, 3);
    return this.bit(table + 1) ? 18 + this.tree(table + 18, 8) : 10 + this.tree(table + 10, 3);
  }

  /**
   * Decodes the distance of a match, minus 1.
   * @param {number} length
   */
  distance(length) {
    const slot = this.tree(SLOTS + (Math.min(length - 2, 3) << 6), 6);
    if (slot < 4) return slot;
    const bits = (slot >> 1) - 1;
    let distance = (2 | (slot & 1)) << bits;
    if (slot < 14) return distance + this.reverseTree(SHORT_DISTANCES + distance - slot, bits);
    for (let place = bits - 1; place >= 4; place--) {
      this.range >>>= 1;
      if (this.code >>> 0 >= this.range) {
        this.code = (this.code - this.range) | 0;
        distance |= 1 << place;
      }
      this.normalize();
    }
    return distance + this.reverseTree(ALIGN, 4);
  }
}

/**
 * Decompresses a file. Throws if it has another format or is cut off.
 * @param {Uint8Array} input
 */
export function decompress(input) {
  const header = new DataView(input.buffer, input.byteOffset, input.length);
  const contextBits = header.getUint8(0);
  if (contextBits > 8 || header.getUint32(9) !== 0) throw new Error("not a supported LZMA file");
  const output = new Uint8Array(header.getUint32(5, true));
  const decoder = new RangeDecoder(input, LITERALS + (0x300 << contextBits));
  // The last four distances, most recent first.
  let rep0 = 0, rep1 = 0, rep2 = 0, rep3 = 0;
  for (let at = 0, state = 0; at < output.length && decoder.at <= input.length; ) {
    if (!decoder.bit(IS_MATCH + state)) {
      const table = LITERALS + 0x300 * (at && output[at - 1] >> (8 - contextBits));
      output[at] = decoder.literal(table, state < AFTER_MATCH ? -1 : output[at - rep0 - 1]);
      at++;
      state = state < 4 ? 0 : state < 10 ? state - 3 : state - 6;
      continue;
    }
    let length = 1;
    if (!decoder.bit(IS_REP + state)) {
      length = decoder.length(LENGTHS);
      rep3 = rep2;
      rep2 = rep1;
      rep1 = rep0;
      rep0 = decoder.distance(length);
      state = state < AFTER_MATCH ? 7 : 10;
    } else {
      const isOlder = decoder.bit(IS_REP0 + state);
      if (isOlder) {
        let distance = rep1;
        if (decoder.bit(IS_REP1 + state)) {
          distance = rep2;
          if (decoder.bit(IS_REP2 + state)) {
            distance = rep3;
            rep3 = rep2;
          }
          rep2 = rep1;
        }
        rep1 = rep0;
        rep0 = distance;
      }
      if (isOlder || decoder.bit(IS_LONG_REP0 + state)) length = decoder.length(REP_LENGTHS);
      state = state >= AFTER_MATCH ? 11 : length > 1 ? 8 : 9;
    }
    for (const end = at + length; at < end; at++) output[at] = output[at - rep0 - 1];
  }
  // The encoder's final flush leaves the code at 0, so anything else means that the input is damaged.
  if (decoder.at > input.length || decoder.code !== 0) throw new Error("the LZMA file is damaged");
  return output;
}

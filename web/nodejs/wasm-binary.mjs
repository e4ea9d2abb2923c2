// @ts-check
// Reads and writes as much of the WebAssembly binary format as instrumenting the guest needs. An unknown instruction is an error.

const HEADER = [0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0];
const CUSTOM_SECTION = 0;
const PREFIX = 0xfc;
const BR_TABLE = 0x0e;
const F32_CONST = 0x43;
const F64_CONST = 0x44;

/** Ranges of opcodes, as [first, last, number of LEB128 immediates]. */
const IMMEDIATES = [
  [0x00, 0x01, 0], [0x02, 0x04, 1], [0x05, 0x05, 0], [0x0b, 0x0b, 0], [0x0c, 0x0e, 1], [0x0f, 0x0f, 0], [0x10, 0x10, 1], [0x11, 0x11, 2],
  [0x1a, 0x1b, 0], [0x20, 0x24, 1], [0x28, 0x3e, 2], [0x3f, 0x42, 1], [0x43, 0xc4, 0],
  [0xfc00, 0xfc07, 0], [0xfc0a, 0xfc0a, 2], [0xfc0b, 0xfc0b, 1],
];

/**
 * @typedef {{opcode: number, immediate: number, bytes: Uint8Array}} Instruction `immediate` is the first one, if any.
 * @typedef {{locals: Uint8Array, instructions: Instruction[]}} FunctionBody
 * @typedef {Map<number, Uint8Array>} Sections The contents by section ID, in the module's order.
 */

/** A cursor in a module. */
export class Reader {
  offset = 0;

  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.bytes = bytes;
  }

  get remaining() {
    return this.bytes.length - this.offset;
  }

  /** @param {number} length */
  take(length) {
    this.offset += length;
    return this.bytes.subarray(this.offset - length, this.offset);
  }

  /** Reads an unsigned LEB128 number. */
  number() {
    let value = 0;
    for (let scale = 1; this.remaining > 0; scale *= 0x80) {
      const byte = this.bytes[this.offset++];
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
    throw new Error("the module is truncated");
  }

  /** @returns {FunctionBody} */
  functionBody() {
    for (let left = 2 * this.number(); left > 0; left--) this.number();
    const locals = this.bytes.subarray(0, this.offset);

    const instructions = [];
    while (this.remaining > 0) instructions.push(this.instruction());
    return { locals, instructions };
  }

  /** @returns {Instruction} */
  instruction() {
    const start = this.offset++;
    const opcode = this.bytes[start] === PREFIX ? (PREFIX << 8) + this.number() : this.bytes[start];
    const count = IMMEDIATES.find((range) => range[0] <= opcode && opcode <= range[1])?.[2];
    if (count === undefined) throw new Error(`unknown opcode 0x${opcode.toString(16)}`);

    const immediate = count > 0 ? this.number() : 0;
    for (let left = opcode === BR_TABLE ? immediate + 1 : count - 1; left > 0; left--) this.number();
    if (opcode === F32_CONST) this.take(4);
    if (opcode === F64_CONST) this.take(8);

    return { opcode, immediate, bytes: this.bytes.subarray(start, this.offset) };
  }
}

/**
 * Returns a module's sections, without the custom ones.
 * @param {Uint8Array} wasm
 * @returns {Sections}
 */
export function readSections(wasm) {
  const reader = new Reader(wasm.subarray(HEADER.length));
  const sections = new Map();
  while (reader.remaining > 0) sections.set(reader.number(), reader.take(reader.number()));

  sections.delete(CUSTOM_SECTION);
  return sections;
}

/** @param {Sections} sections */
export function writeSections(sections) {
  const parts = [...sections].flatMap(([id, content]) => [Uint8Array.of(id, ...unsigned(content.length)), content]);
  return Buffer.concat([Uint8Array.from(HEADER), ...parts]);
}

/**
 * Adds entries to the end of a section, so that existing indices stay valid.
 * @param {Sections} sections
 * @param {number} id
 * @param {number[][]} entries
 */
export function appendEntries(sections, id, entries) {
  const reader = new Reader(sections.get(id) ?? new Uint8Array());
  const count = unsigned(reader.number() + entries.length);
  sections.set(id, Buffer.concat([Uint8Array.from(count), reader.take(reader.remaining), Uint8Array.from(entries.flat())]));
}

/**
 * Encodes a number as unsigned LEB128.
 * @param {number} value
 * @returns {number[]}
 */
export function unsigned(value) {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...unsigned(value >>> 7)];
}

/**
 * Encodes a number as signed LEB128.
 * @param {number} value
 * @returns {number[]}
 */
export function signed(value) {
  return value >= -0x40 && value < 0x40 ? [value & 0x7f] : [(value & 0x7f) | 0x80, ...signed(value >> 7)];
}

/**
 * Encodes an ASCII name.
 * @param {string} text
 */
export function name(text) {
  return [...unsigned(text.length), ...Buffer.from(text)];
}

// @ts-check
// Encodes a wasm module in the format of `web/loader/streams.js`. Any input survives the round trip: whatever doesn't
// parse is stored as it is.

import * as format from "../loader/streams.js";

const HEADER_BYTES = 8;
const CODE_SECTION = 10;

/**
 * Returns the index and the streams of a module.
 * @param {Uint8Array} wasm
 */
export function toStreams(wasm) {
  const encoder = new StreamEncoder(wasm);
  const { start, end } = encoder.findBodies();
  encoder.copy(format.HEAD, start);
  while (encoder.at < end && encoder.functionBody());
  encoder.copy(format.TAIL, wasm.length);

  const index = Buffer.alloc(format.INDEX_BYTES);
  [...encoder.streams, wasm].forEach(({ length }, position) => index.writeUInt32BE(length, 4 * position));
  return Buffer.concat([index, ...encoder.streams.map((stream) => Uint8Array.from(stream))]);
}

/** Sorts the bytes of a module into streams. */
class StreamEncoder {
  /** @type {number[][]} */
  streams = Array.from({ length: format.STREAMS }, () => []);
  at = 0;
  frameLocal = -1;
  latestLocal = -1;

  /** @param {Uint8Array} wasm */
  constructor(wasm) {
    this.wasm = wasm;
  }

  /** Returns the range of the function bodies, which is empty if there are none. */
  findBodies() {
    for (let section = HEADER_BYTES; section < this.wasm.length; ) {
      const end = this.skipNumbers(section + 1) + this.numberAt(section + 1);
      const start = this.skipNumbers(section + 1, 2);
      if (this.wasm[section] === CODE_SECTION && start <= this.wasm.length) return { start, end };
      section = end;
    }
    return { start: 0, end: 0 };
  }

  /** Encodes the next function, or returns false if it's cut off. */
  functionBody() {
    const locals = this.skipNumbers(this.at);
    const code = this.skipNumbers(locals, 1 + 2 * this.numberAt(locals));
    const end = locals + this.numberAt(this.at);
    if (code > end || end > this.wasm.length) return false;

    this.frameLocal = -1;
    this.replace(0, format.FUNCTION);
    this.copy(format.SIZES, locals);
    this.copy(format.OPCODES, code);
    while (this.at < end) {
      if (!this.sequence(end)) this.instruction(end);
    }
    return true;
  }

  /**
   * Encodes a sequence that has its own opcode, or returns false if none comes next.
   * @param {number} end The end of the function.
   */
  sequence(end) {
    const { wasm, at } = this;
    const gets = (/** @type {number} */ local) => wasm[at] === format.LOCAL_GET && wasm[at + 1] === local && local < 0x80 && at + 1 < end;
    const getsFrame = gets(this.frameLocal);
    const constant = getsFrame ? at + 2 : at;
    const constantEnd = this.skipNumbers(constant + 1);
    const consumer = wasm[constant] === format.I32_CONST && constantEnd < end ? wasm[constantEnd] : undefined;

    if (consumer === format.I32_ADD) {
      this.replace(constant + 1 - at, getsFrame ? format.FRAME_ADDRESS : format.ADD_CONSTANT);
      this.copy(getsFrame ? format.FRAME_OFFSETS : format.ADDENDS, constantEnd);
      this.at++;
    } else if (getsFrame || gets(this.latestLocal)) {
      this.replace(2, getsFrame ? format.GET_FRAME : format.GET_LATEST);
    } else if (consumer === format.CALL_INDIRECT) {
      this.replace(1, format.SLOT);
      this.copy(format.SLOTS, constantEnd);
    }
    return this.at > at;
  }

  /** @param {number} end The end of the function. */
  instruction(end) {
    const opcode = this.wasm[this.at];
    const stream = format.IMMEDIATES[opcode];
    const immediate = this.at + (stream === format.OFFSETS ? 2 : 1);
    const value = this.numberAt(immediate);
    const next = stream ? this.skipNumbers(immediate, opcode === format.BR_TABLE ? value + 2 : 1) : immediate;

    // The bytes of a float, for example, can look like any instruction.
    if (next > end || (opcode >= format.LITERAL && opcode <= format.SLOT)) {
      this.replace(0, format.LITERAL);
      this.copy(format.OPCODES, this.at + 1);
      return;
    }

    this.copy(format.OPCODES, immediate);
    this.copy(stream, next);
    if (stream === format.SETS) this.latestLocal = value;
    if (opcode === format.LOCAL_TEE && this.frameLocal < 0) this.frameLocal = value;
  }

  /**
   * Writes an opcode in place of the next `length` bytes.
   * @param {number} length
   * @param {number} opcode
   */
  replace(length, opcode) {
    this.streams[format.OPCODES].push(opcode);
    this.at += length;
  }

  /**
   * Moves the bytes up to `end` to a stream.
   * @param {number} stream
   * @param {number} end
   */
  copy(stream, end) {
    while (this.at < end) this.streams[stream].push(this.wasm[this.at++]);
  }

  /**
   * Returns the offset after `count` LEB128 numbers. It's past the module's end if they are cut off.
   * @param {number} offset
   */
  skipNumbers(offset, count = 1) {
    while (count > 0 && offset <= this.wasm.length) {
      if (this.wasm[offset++] < 0x80) count--;
    }
    return offset;
  }

  /**
   * Returns the low 30 bits of a LEB128 number.
   * @param {number} offset
   */
  numberAt(offset) {
    const bytes = this.wasm.subarray(offset, this.skipNumbers(offset));
    return bytes.reduce((value, byte, position) => value | ((byte & 0x7f) << (7 * position)), 0) & 0x3fffffff;
  }
}

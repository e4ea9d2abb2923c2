// @ts-check
// Restores a wasm module from streams of the same kind, such as opcodes or local indices, which compress better apart.
// `web/tools/to-streams.js` is the encoder.

/** The streams. `HEAD` and `TAIL` have the bytes before and after the function bodies. */
export const HEAD = 0, TAIL = 1, SIZES = 2, OPCODES = 3, LABELS = 4, CALLS = 5, GETS = 6, SETS = 7, OFFSETS = 8, ADDENDS = 9;
export const FRAME_OFFSETS = 10, SLOTS = 11, CONSTANTS = 12, WIDE_CONSTANTS = 13;
export const STREAMS = 14;
/** The input starts with the length of each stream, and then that of the module. */
export const INDEX_BYTES = 4 * (STREAMS + 1);

export const BR_TABLE = 0x0e, CALL_INDIRECT = 0x11, LOCAL_GET = 0x20, LOCAL_TEE = 0x22, I32_CONST = 0x41, I32_ADD = 0x6a;

// Opcodes that wasm doesn't use stand for common sequences. The frame pointer is taken to be a function's first `local.tee`.
/** One byte to copy as it is. */
export const LITERAL = 0xe0;
/** A function's size and locals. */
export const FUNCTION = 0xe1;
/** `local.get` of the frame pointer. */
export const GET_FRAME = 0xe2;
/** `local.get` of the local that was set last. */
export const GET_LATEST = 0xe3;
/** `GET_FRAME` and `ADD_CONSTANT`. */
export const FRAME_ADDRESS = 0xe4;
/** `i32.const` and `i32.add`. */
export const ADD_CONSTANT = 0xe5;
/** The `i32.const` before a `call_indirect`. */
export const SLOT = 0xe6;

/** The stream of each opcode's immediate, or 0 if it has none. */
export const IMMEDIATES = Uint8Array.from({ length: 256 }, (_, opcode) => {
  if (opcode === LOCAL_GET) return GETS;
  if (opcode === 0x21 || opcode === LOCAL_TEE) return SETS;
  if (opcode === I32_CONST) return CONSTANTS;
  if (opcode === 0x42) return WIDE_CONSTANTS;
  if (opcode >= 0x28 && opcode <= 0x3e) return OFFSETS;
  if (opcode === 0x10) return CALLS;
  if (opcode >= 0x0c && opcode <= BR_TABLE) return LABELS;
  // The immediates of block, loop, if, call_indirect, global.get, global.set and the 0xfc prefix stay with their opcodes.
  return [0x02, 0x03, 0x04, CALL_INDIRECT, 0x23, 0x24, 0xfc].includes(opcode) ? OPCODES : 0;
});

/** Copies instructions from the streams to the module. */
class StreamDecoder {
  at = 0;
  frameLocal = -1;
  latestLocal = -1;

  /**
   * @param {Uint8Array} streams
   * @param {Int32Array} cursors The offset of each stream.
   * @param {Uint8Array} wasm
   */
  constructor(streams, cursors, wasm) {
    this.streams = streams;
    this.cursors = cursors;
    this.wasm = wasm;
  }

  /** @param {number} byte */
  write(byte) {
    this.wasm[this.at++] = byte;
  }

  /** @param {number} stream */
  read(stream) {
    return this.streams[this.cursors[stream]++];
  }

  /**
   * Copies a LEB128 number, and returns its low 30 bits.
   * @param {number} stream
   */
  number(stream) {
    for (let value = 0, shift = 0; ; shift += 7) {
      const byte = this.read(stream);
      this.write(byte);
      value |= (byte & 0x7f) << shift;
      if ((byte & 0x80) === 0) return value & 0x3fffffff;
    }
  }

  instruction() {
    const opcode = this.read(OPCODES);
    if (opcode >= LITERAL && opcode <= SLOT) return this.sequence(opcode);

    this.write(opcode);
    const stream = IMMEDIATES[opcode];
    if (!stream) return;

    // A load or store has its alignment before its offset.
    if (stream === OFFSETS) this.write(this.read(OPCODES));
    const value = this.number(stream);
    if (stream === SETS) this.latestLocal = value;
    if (opcode === LOCAL_TEE && this.frameLocal < 0) this.frameLocal = value;
    if (opcode === BR_TABLE) for (let left = value; left >= 0; left--) this.number(LABELS);
  }

  /** @param {number} opcode */
  sequence(opcode) {
    if (opcode === LITERAL) return this.write(this.read(OPCODES));
    if (opcode === FUNCTION) {
      this.frameLocal = -1;
      this.number(SIZES);
      for (let left = 2 * this.number(OPCODES); left > 0; left--) this.number(OPCODES);
      return;
    }

    if (opcode <= FRAME_ADDRESS) {
      this.write(LOCAL_GET);
      this.write(opcode === GET_LATEST ? this.latestLocal : this.frameLocal);
    }
    if (opcode >= FRAME_ADDRESS) {
      this.write(I32_CONST);
      this.number(opcode === SLOT ? SLOTS : opcode === ADD_CONSTANT ? ADDENDS : FRAME_OFFSETS);
      if (opcode !== SLOT) this.write(I32_ADD);
    }
  }
}

/**
 * Returns the module for an index and its streams.
 * @param {Uint8Array} streams
 */
export function fromStreams(streams) {
  const index = new DataView(streams.buffer, streams.byteOffset);
  const starts = new Int32Array(STREAMS).fill(INDEX_BYTES);
  for (let stream = 1; stream < STREAMS; stream++) starts[stream] = starts[stream - 1] + index.getUint32(4 * (stream - 1));

  const wasm = new Uint8Array(index.getUint32(4 * STREAMS));
  const head = streams.subarray(starts[HEAD], starts[HEAD + 1]);
  wasm.set(head);

  const decoder = new StreamDecoder(streams, starts.slice(), wasm);
  decoder.at = head.length;
  while (decoder.cursors[OPCODES] < starts[OPCODES + 1]) decoder.instruction();

  wasm.set(streams.subarray(starts[TAIL], starts[TAIL + 1]), decoder.at);
  return wasm;
}

// @ts-check
// Sorts the bytes of a wasm module into streams of the same kind, such as opcodes or local indices, which compress better apart.
// Any input survives the round trip, because both directions follow the same `walk`.

const OTHER = 0, SIZES = 1, OPCODES = 2, LABELS = 3, CALLS = 4, GETS = 5, SETS = 6, OFFSETS = 7, CONSTANTS = 8, WIDE_CONSTANTS = 9;
const STREAMS = 10;
/** The output starts with the length of each stream. */
const INDEX_BYTES = 4 * STREAMS;
const CODE_SECTION = 10;
const BR_TABLE = 0x0e;

/** The stream of each opcode's immediate, or `OTHER` if it has none. */
const IMMEDIATES = Uint8Array.from({ length: 256 }, (_, opcode) => {
  if (opcode === 0x20) return GETS;
  if (opcode === 0x21 || opcode === 0x22) return SETS;
  if (opcode === 0x41) return CONSTANTS;
  if (opcode === 0x42) return WIDE_CONSTANTS;
  if (opcode >= 0x28 && opcode <= 0x3e) return OFFSETS;
  if (opcode === 0x10) return CALLS;
  if (opcode >= 0x0c && opcode <= BR_TABLE) return LABELS;
  // The immediates of block, loop, if, call_indirect, global.get, global.set and the 0xfc prefix stay with their opcodes.
  return [0x02, 0x03, 0x04, 0x11, 0x23, 0x24, 0xfc].includes(opcode) ? OPCODES : OTHER;
});

/**
 * Parses a module from start to end, and calls `next` once for each byte.
 * @param {number} size
 * @param {(stream: number, at: number) => number} next Transfers the byte at `at`, which belongs to `stream`, and returns it.
 */
function walk(size, next) {
  let at = 0;
  // No read passes this limit, so an unknown instruction affects only its own function.
  let end = size;
  const byte = (/** @type {number} */ stream) => (at < end ? next(stream, at++) : 0);
  /** Reads a LEB128 number, and returns its low 30 bits. */
  const number = (/** @type {number} */ stream) => {
    for (let value = 0, shift = 0; ; shift += 7) {
      const part = byte(stream);
      value |= (part & 0x7f) << shift;
      if (part < 0x80) return value & 0x3fffffff;
    }
  };
  const instruction = () => {
    const opcode = byte(OPCODES);
    const stream = IMMEDIATES[opcode];
    if (stream === OTHER) return;

    // A load or store has its alignment before its offset.
    if (stream === OFFSETS) byte(OPCODES);
    const value = number(stream);
    if (opcode === BR_TABLE) for (let left = value; left >= 0 && at < end; left--) number(LABELS);
  };
  const functionBody = () => {
    end = Math.min(number(SIZES) + at, size);
    for (let locals = 2 * number(OPCODES); locals > 0 && at < end; locals--) number(OPCODES);
    while (at < end) instruction();
    end = size;
  };

  while (at < Math.min(8, size)) byte(OTHER);
  while (at < size) {
    const id = byte(OTHER);
    const sectionEnd = Math.min(number(OTHER) + at, size);
    if (id === CODE_SECTION) number(OTHER);
    else while (at < sectionEnd) byte(OTHER);
    while (at < sectionEnd) functionBody();
  }
}

/**
 * Returns the index and the streams of a module.
 * @param {Uint8Array} wasm
 */
export function toStreams(wasm) {
  const streamOf = new Uint8Array(wasm.length);
  const lengths = new Uint32Array(STREAMS);
  walk(wasm.length, (stream, at) => (lengths[(streamOf[at] = stream)]++, wasm[at]));
  const streams = new Uint8Array(INDEX_BYTES + wasm.length);
  lengths.forEach((length, stream) => new DataView(streams.buffer).setUint32(4 * stream, length));
  const cursors = starts(streams);
  wasm.forEach((byte, at) => (streams[cursors[streamOf[at]]++] = byte));
  return streams;
}

/**
 * Reverses {@link toStreams}.
 * @param {Uint8Array} streams
 */
export function fromStreams(streams) {
  const wasm = new Uint8Array(streams.length - INDEX_BYTES);
  const cursors = starts(streams);
  walk(wasm.length, (stream, at) => (wasm[at] = streams[cursors[stream]++]));
  return wasm;
}

/**
 * Returns the offset of each stream.
 * @param {Uint8Array} streams
 */
function starts(streams) {
  const index = new DataView(streams.buffer, streams.byteOffset);
  const offsets = new Int32Array(STREAMS).fill(INDEX_BYTES);
  for (let stream = 1; stream < STREAMS; stream++) offsets[stream] = offsets[stream - 1] + index.getUint32(4 * (stream - 1));
  return offsets;
}

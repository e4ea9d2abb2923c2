// @ts-check
// Generates the stubs for the worker's functions that haven't loaded, which is far smaller than downloading them.
// `wasm-split` lists them in a custom section. See its `on_demand.rs`.

const WASM_HEADER = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0];
const SECTION = { type: 1, import: 2, function: 3, element: 9, code: 10 };
const OP = { end: 0x0b, call: 0x10, callIndirect: 0x11, localGet: 0x20, i32Const: 0x41 };
/** The type `(i32) -> ()`. */
const LOAD_SIGNATURE = [0x60, 1, 0x7f, 0];
/** The name and kind of the imports: the function `.f`, whose type index follows, and the table `.t`. */
const LOAD_IMPORT = [0, 1, 0x66, 0], TABLE_IMPORT = [0, 1, 0x74, 1, 0x70, 0, 0];
/** Every number has this length, so that a size can be filled in afterward. */
const NUMBER_BYTES = 4;

/**
 * Fills each slot of a later module with a function that calls `load`, and then whatever the slot holds.
 * @param {{ signatures: number[][], types: number[], modules: number[] }} list The encoded types, and each slot's type and module.
 * @param {WebAssembly.Table} table
 * @param {(module: number) => void} load Must link that module before it returns.
 */
export function installStubs({ signatures, types, modules }, table, load) {
  const slots = [...modules.keys()].filter((slot) => modules[slot] > 0);
  const runStarts = [...slots.keys()].filter((stub) => slots[stub - 1] !== slots[stub] - 1);
  const out = new WasmWriter().append(WASM_HEADER);

  out.section(SECTION.type, [...signatures, LOAD_SIGNATURE], (signature) => out.append(signature));
  out.byte(SECTION.import).sized(() => out.number(2).append(LOAD_IMPORT).number(signatures.length).append(TABLE_IMPORT));
  out.section(SECTION.function, slots, (slot) => out.number(types[slot]));
  out.section(SECTION.element, runStarts, (start, run) => {
    const end = runStarts[run + 1] ?? slots.length;
    out.byte(0).byte(OP.i32Const).number(slots[start]).byte(OP.end).number(end - start);
    // The import is function 0.
    for (let stub = start; stub < end; stub++) out.number(stub + 1);
  });
  out.section(SECTION.code, slots, (slot) => out.sized(() => {
    const parameterCount = signatures[types[slot]][1];
    out.byte(0).byte(OP.i32Const).number(modules[slot]).byte(OP.call).byte(0);
    for (let parameter = 0; parameter < parameterCount; parameter++) out.byte(OP.localGet).byte(parameter);
    out.byte(OP.i32Const).number(slot).byte(OP.callIndirect).number(types[slot]).byte(0).byte(OP.end);
  }));

  new WebAssembly.Instance(new WebAssembly.Module(out.buffer.subarray(0, out.length)), { "": { f: load, t: table } });
}

/** Writes wasm's binary format. */
class WasmWriter {
  buffer = new Uint8Array(1024);
  length = 0;

  /** @param {number} byte */
  byte(byte) {
    if (this.length === this.buffer.length) {
      const larger = new Uint8Array(4 * this.length);
      larger.set(this.buffer);
      this.buffer = larger;
    }
    this.buffer[this.length++] = byte;
    return this;
  }

  /** @param {number[]} bytes */
  append(bytes) {
    for (const byte of bytes) this.byte(byte);
    return this;
  }

  /**
   * Writes a padded LEB128 number. Below 2^27, its signed and unsigned forms are the same.
   * @param {number} value
   */
  number(value) {
    return this.byte(value | 0x80).byte((value >> 7) | 0x80).byte((value >> 14) | 0x80).byte(value >> 21);
  }

  /**
   * Puts the length in front of what `write` writes.
   * @param {() => void} write
   */
  sized(write) {
    const start = this.length;
    this.number(0);
    write();

    const end = this.length;
    this.length = start;
    this.number(end - start - NUMBER_BYTES);
    this.length = end;
  }

  /**
   * @template T
   * @param {number} id
   * @param {T[]} entries
   * @param {(entry: T, index: number) => void} write
   */
  section(id, entries, write) {
    this.byte(id).sized(() => {
      this.number(entries.length);
      entries.forEach(write);
    });
  }
}

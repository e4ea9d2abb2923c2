// @ts-check
// The hashes and random values of the `crypto` module. The random values follow from the run's seed, and aren't secret.

import { Transform } from "node:stream";
import { builtin, call, codedError, defer, invalidType, limit, randomUint32, systemError, toWire, unsupported } from "../core/index.js";

const ALGORITHMS = ["md5", "ripemd160", "sha1", "sha224", "sha256", "sha384", "sha512"];
/** The runtime computes these, because Express hashes every response for its ETag. */
const HOST_ALGORITHMS = ["md5", "sha1", "sha256"];

/** @param {unknown} data @param {BufferEncoding} [encoding] */
function toBytes(data, encoding) {
  if (typeof data === "string") return Buffer.from(data, encoding);
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength).slice();
  throw invalidType("data", "string or an instance of Buffer, TypedArray, or DataView", data);
}

/** @param {string} name */
function algorithmNamed(name) {
  const algorithm = ALGORITHMS.includes(name) ? name : String(name).toLowerCase().replace(/^rsa-|-/g, "");
  if (ALGORITHMS.includes(algorithm)) return algorithm;
  throw /^(sha3|sha512|shake|blake2|sm3)/.test(algorithm) ? limit(`the hash ${name}`) : new Error("Digest method not supported");
}

const hashes = () => builtin("internal/hashes");

class Hash {
  /** @type {Uint8Array[] | undefined} */
  #chunks = [];
  #compute;

  /** @param {(data: Uint8Array) => Uint8Array} compute */
  constructor(compute) {
    this.#compute = compute;
  }

  #pending() {
    if (!this.#chunks) throw codedError("ERR_CRYPTO_HASH_FINALIZED", "Digest already called");
    return this.#chunks;
  }

  /** @param {unknown} data @param {BufferEncoding} [encoding] */
  update(data, encoding) {
    this.#pending().push(toBytes(data, encoding));
    return this;
  }

  copy() {
    return new Hash(this.#compute).update(Buffer.concat(this.#pending()));
  }

  /** @param {BufferEncoding | "buffer"} [encoding] */
  digest(encoding) {
    const chunks = this.#pending();
    this.#chunks = undefined;
    const digest = Object.setPrototypeOf(this.#compute(chunks.length === 1 ? chunks[0] : Buffer.concat(chunks)), Buffer.prototype);
    return encoding && encoding !== "buffer" ? digest.toString(encoding) : digest;
  }

  /** @param {Buffer} chunk @param {string} _encoding @param {Function} done */
  _transform(chunk, _encoding, done) {
    this.update(chunk);
    done();
  }

  /** @param {Function} done */
  _flush(done) {
    done(null, this.copy().digest());
  }
}

// A hash is also a stream. As in Node.js, that part is initialized only if it's used.
Object.setPrototypeOf(Hash.prototype, Transform.prototype);
for (const name of ["_readableState", "_writableState"]) {
  Object.defineProperty(Hash.prototype, name, {
    get() {
      Transform.call(this);
      return this[name];
    },
    set(value) {
      Object.defineProperty(this, name, { value, writable: true });
    },
  });
}

/** @param {string} name */
function createHash(name) {
  const algorithm = algorithmNamed(name);
  if (!HOST_ALGORITHMS.includes(algorithm)) return new Hash((data) => hashes()[algorithm](data));

  return new Hash((data) => {
    const { hex, error } = call(toWire({ op: "digest", algorithm }, data));
    if (error) throw systemError(error, "digest");
    return /** @type {any} */ (Uint8Array).fromHex(hex);
  });
}

/** @param {string} name @param {unknown} key */
function createHmac(name, key) {
  const algorithm = algorithmNamed(name);
  const keyBytes = toBytes(key);
  return new Hash((data) => hashes().hmac(hashes()[algorithm], keyBytes, data));
}

/** @param {ArrayBufferView} target */
function randomFillSync(target, offset = 0, size = target.byteLength - offset) {
  const bytes = new Uint8Array(target.buffer, target.byteOffset + offset, size);
  for (let index = 0; index < size; index++) bytes[index] = randomUint32();
  return target;
}

/** @param {number} size */
const randomBytes = (size) => /** @type {Buffer} */ (randomFillSync(Buffer.alloc(size)));

/** @param {number[]} bounds */
function randomInt(...bounds) {
  const [min, max] = bounds.length > 1 ? bounds : [0, bounds[0]];
  if (!(max > min)) throw codedError("ERR_OUT_OF_RANGE", 'The value of "max" is out of range.', RangeError);
  return min + Math.floor(Math.random() * (max - min));
}

function randomUUID() {
  const bytes = randomBytes(16);
  bytes[6] = (bytes[6] & 0x0f) | 0x40;
  bytes[8] = (bytes[8] & 0x3f) | 0x80;
  return bytes.toString("hex").replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** @param {Uint8Array} left @param {Uint8Array} right */
function timingSafeEqual(left, right) {
  if (left.byteLength === right.byteLength) return Buffer.compare(left, right) === 0;
  throw codedError("ERR_CRYPTO_TIMING_SAFE_EQUAL_LENGTH", "Input buffers must have the same byte length", RangeError);
}

/** @param {Function} compute Returns a version of it that also accepts a callback. */
function withCallback(compute) {
  return (/** @type {any[]} */ ...args) => {
    const callback = typeof args.at(-1) === "function" && args.pop();
    const result = compute(...args);
    return callback ? defer(() => callback(null, result)) : result;
  };
}

export default {
  Hash, createHash, createHmac, randomFillSync, randomUUID, timingSafeEqual,
  getHashes: () => [...ALGORITHMS],
  /** @param {string} name @param {unknown} data @param {BufferEncoding} encoding */
  hash: (name, data, encoding = "hex") => createHash(name).update(data).digest(encoding),
  randomBytes: withCallback(randomBytes),
  pseudoRandomBytes: withCallback(randomBytes),
  randomFill: withCallback(randomFillSync),
  randomInt: withCallback(randomInt),
  getRandomValues: randomFillSync,
  webcrypto: { randomUUID, getRandomValues: randomFillSync, subtle: unsupported("crypto.subtle") },
};

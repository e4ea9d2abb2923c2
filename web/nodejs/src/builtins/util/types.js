// @ts-check
// The type checks of `util` and `util.types`.

/** @typedef {Record<string, (value: any) => boolean>} Checks */

/** @param {unknown} value */
const tagOf = (value) => Object.prototype.toString.call(value).slice(8, -1);

const BOXED = ["BigInt", "Boolean", "Number", "String", "Symbol"];
const TAGGED =
  "ArrayBuffer AsyncFunction BigInt64Array BigUint64Array DataView Date Float32Array Float64Array GeneratorFunction Int8Array Int16Array " +
  "Int32Array Map Promise RegExp Set SharedArrayBuffer Uint8Array Uint8ClampedArray Uint16Array Uint32Array WeakMap WeakSet";

/** @type {Checks} */
export const types = {
  isAnyArrayBuffer: (value) => tagOf(value).endsWith("ArrayBuffer"),
  isArrayBufferView: ArrayBuffer.isView,
  isBoxedPrimitive: (value) => typeof value === "object" && BOXED.includes(tagOf(value)),
  isNativeError: (value) => tagOf(value) === "Error",
  isTypedArray: (value) => ArrayBuffer.isView(value) && !(value instanceof DataView),
};
for (const tag of TAGGED.split(" ")) types[`is${tag}`] = (value) => tagOf(value) === tag;
for (const tag of [...BOXED, "Arguments", "Generator"])
  types[`is${tag}Object`] = (value) => typeof value === "object" && tagOf(value) === tag;

/** @type {Checks} */
export const legacyChecks = {
  isArray: Array.isArray,
  isBoolean: (value) => typeof value === "boolean",
  isBuffer: (value) => Buffer.isBuffer(value),
  isDate: types.isDate,
  isError: (value) => value instanceof Error,
  isFunction: (value) => typeof value === "function",
  isNull: (value) => value === null,
  isNullOrUndefined: (value) => value === null || value === undefined,
  isNumber: (value) => typeof value === "number",
  isObject: (value) => typeof value === "object" && value !== null,
  isRegExp: types.isRegExp,
  isString: (value) => typeof value === "string",
  isUndefined: (value) => value === undefined,
};

// @ts-check
// The `querystring` module. The published ports throw on malformed escapes, which would crash servers that Node.js keeps running.

/** @param {string} text */
function unescape(text) {
  return text.replace(/(%[\da-f]{2})+/gi, (escapes) => Buffer.from(escapes.replaceAll("%", ""), "hex").toString());
}

/**
 * @param {unknown} query
 * @param {string} [separator]
 * @param {string} [assignment]
 */
function parse(query, separator, assignment, { maxKeys = 1000, decodeURIComponent: decode = unescape } = {}) {
  const result = Object.create(null);
  if (typeof query !== "string") return result;

  assignment ||= "=";
  for (const pair of query.split(separator || "&").slice(0, maxKeys || Infinity)) {
    if (!pair) continue;
    const [rawName, ...rawValue] = pair.replaceAll("+", " ").split(assignment);
    const name = decode(rawName);
    const value = decode(rawValue.join(assignment));
    result[name] = name in result ? [result[name], value].flat() : value;
  }
  return result;
}

/** @param {unknown} value */
function encodePrimitive(value) {
  return ["string", "boolean", "bigint"].includes(typeof value) || Number.isFinite(value)
    ? encodeURIComponent(String(value))
    : "";
}

/**
 * @param {unknown} fields
 * @param {string} [separator]
 * @param {string} [assignment]
 */
function stringify(fields, separator, assignment) {
  if (typeof fields !== "object" || fields === null) return "";
  return Object.entries(fields)
    .flatMap(([name, values]) =>
      [values].flat().map((value) => encodePrimitive(name) + (assignment || "=") + encodePrimitive(value)),
    )
    .join(separator || "&");
}

export default { parse, decode: parse, stringify, encode: stringify, escape: encodeURIComponent, unescape };

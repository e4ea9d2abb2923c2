// @ts-check
// The `stream/consumers` module.

/** @typedef {AsyncIterable<string | Uint8Array>} Source */

/** @param {Source} source */
async function buffer(source) {
  const chunks = [];
  for await (const chunk of source) chunks.push(Buffer.from(chunk));
  return Buffer.concat(chunks);
}

/** @param {Source} source */
const text = async (source) => (await buffer(source)).toString();
/** @param {Source} source */
const json = async (source) => JSON.parse(await text(source));
/** @param {Source} source */
const arrayBuffer = async (source) => (await buffer(source)).buffer;

export default { arrayBuffer, buffer, json, text };

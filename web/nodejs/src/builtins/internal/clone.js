// @ts-check
// `structuredClone`. The package's default export would look for the global that this module defines.

import { deserialize } from "npm:@ungap/structured-clone/esm/deserialize.js";
import { serialize } from "npm:@ungap/structured-clone/esm/serialize.js";

/** @param {unknown} value */
const structuredClone = (value) => deserialize(serialize(value));

export default { structuredClone };

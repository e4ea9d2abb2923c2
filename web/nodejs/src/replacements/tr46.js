// @ts-check
// Replaces tr46 and its Unicode tables. Hostnames are normalized, without the rest of IDNA's mapping.

import { builtin } from "../core/index.js";

/** @param {string} domain */
export function toASCII(domain) {
  return /^[ -~]*$/.test(domain)
    ? domain.toLowerCase()
    : builtin("punycode").toASCII(domain.normalize("NFKC").toLowerCase());
}

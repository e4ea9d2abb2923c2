// @ts-check
// The hash functions of `crypto` that the runtime doesn't compute.

import { hmac } from "npm:@noble/hashes/hmac.js";
import { md5, ripemd160, sha1 } from "npm:@noble/hashes/legacy.js";
import { sha224, sha256, sha384, sha512 } from "npm:@noble/hashes/sha2.js";

export default { hmac, md5, ripemd160, sha1, sha224, sha256, sha384, sha512 };

// @ts-check
// The `assert` package.

import assert from "npm:assert";
import { isDeepStrictEqual } from "npm:assert/build/internal/util/comparisons.js";

export default Object.defineProperty(assert, "_isDeepStrictEqual", { value: isDeepStrictEqual });

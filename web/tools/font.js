// @ts-check
// node font.js < FONT > SMALLER
// Limits a variable WOFF2 font to the weights that the page uses, which saves more than a quarter of its size.

import { createRequire } from "node:module";
import { buffer } from "node:stream/consumers";

const WEIGHTS = { min: 400, max: 700 };
/** The entries of the font's `name` table that have its license and the license's address. */
const LICENSE_NAME_IDS = [13, 14];

/** @type {(font: Buffer, text: null, options: object) => Promise<Buffer>} The package has no types of its own. */
const subsetFont = createRequire(import.meta.url)("subset-font");

const options = { keepAllGlyphs: true, variationAxes: { wght: WEIGHTS }, preserveNameIds: LICENSE_NAME_IDS };
process.stdout.write(await subsetFont(await buffer(process.stdin), null, options));

// @ts-check
// The `tty` module.

import { startup } from "../core/index.js";

/** @param {number} fd */
const isatty = (fd) => Boolean(startup.tty[fd]);

export default { isatty };

// The SCORM adapter, joined as `crates/teaching/authoring/src/scorm.rs` does for a package.

import { readFileSync } from "node:fs";

const read = (name) => readFileSync(new URL(`../../crates/orrery/src/lesson/${name}`, import.meta.url), "utf8");

export const ADAPTER = read("scorm-attempt.js") + read("scorm.js");

// @ts-check
// The clock of the `perf_hooks` module.

import { startup, unsupported } from "../core/index.js";

const performance = {
  now: () => process.uptime() * 1000,
  get timeOrigin() {
    return startup.time;
  },
};
for (const name of [
  "mark",
  "measure",
  "timerify",
  "getEntries",
  "getEntriesByName",
  "getEntriesByType",
  "eventLoopUtilization",
]) {
  Reflect.set(performance, name, unsupported(`performance.${name}`));
}

export default { performance };

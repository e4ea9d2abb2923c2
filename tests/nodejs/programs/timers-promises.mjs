import { setInterval, setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";

console.log(await Promise.race([sleep(300, "slow"), promisify(setTimeout)(5, "fast")]));
await sleep(60_000, 0, { signal: AbortSignal.timeout(5) }).catch((error) => console.log(error.name, error.code, error.cause.name));
for await (const value of setInterval(5, "once")) {
  console.log(value);
  break;
}

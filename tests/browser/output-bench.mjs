// @ts-check
// node tests/browser/output-bench.mjs
// Compares the cost of 100,000 colored lines in the terminal with that of 10,000. It measures the page in `dist/`.

import { close, play, type } from "./harness.mjs";

const LINES = 10_000;
const ROUNDS = 3;
const RATIO_MAX = 12;

/**
 * Prints lines in a new page. Returns the time until the last one is drawn, and the CPU time of the page's thread.
 * @param {number} lines
 */
async function measure(lines) {
  const { page, context, release } = await play("", { fullLoad: false, realTime: true, reducedMotion: "reduce" });
  const session = await context.newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });

  const cpuMs = async () => {
    /** @type {{metrics: {name: string, value: number}[]}} */
    const { metrics } = await session.send("Performance.getMetrics");
    return 1000 * Number(metrics.find(({ name }) => name === "TaskDuration")?.value);
  };
  const print = async (/** @type {number} */ count) => {
    // The lines are short, because the simulated awk prints at most 4 MiB.
    await type(page, String.raw`seq ${count} | awk '{ printf "\033[1;32mINFO\033[m #\033[38;5;%dm%d\033[m.\n", $1 % 256, $1 }'`);
    await page.waitForFunction((/** @type {string} */ end) => document.querySelector(".terminal")?.textContent?.includes(end), `#${count}.`);
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn))));
  };

  // The first command loads the worker's code.
  await print(10);
  const cpuBefore = await cpuMs();
  const start = performance.now();
  await print(lines);
  const cost = { elapsed: performance.now() - start, cpu: (await cpuMs()) - cpuBefore };

  await release();
  return cost;
}

const few = [];
const many = [];
for (let round = 0; round < ROUNDS; round++) {
  few.push(await measure(LINES));
  many.push(await measure(10 * LINES));
}
await close();

for (const name of /** @type {const} */ (["cpu", "elapsed"])) {
  const [fewMs, manyMs] = [few, many].map((costs) => costs.map((cost) => cost[name]).sort((a, b) => a - b)[ROUNDS >> 1]);
  const ratio = manyMs / fewMs;
  console.log(`${name}: ${fewMs.toFixed(0)} ms for ${LINES} lines, ${manyMs.toFixed(0)} ms for ${10 * LINES}. Ratio: ${ratio.toFixed(1)}, limit: ${RATIO_MAX}`);
  if (!(ratio <= RATIO_MAX)) process.exitCode = 1;
}

// The `largest` benchmark of `cargo xtask bench --page`: starts the largest cluster and scrolls through its Pods.
// It runs only if it's named. `largest=NODES/PODS` selects a smaller size.

import { readFileSync } from "node:fs";
import { diagram, myCluster, openFile } from "./hands.mjs";
import { open, press, type } from "./harness.mjs";

/** @typedef {import("playwright-core").Page} Page */

const SCENARIO = new URL("../../content/data/largest.yaml", import.meta.url);
/** The number of Deployments in the scenario. */
const DEPLOYMENTS = 300;
const FULL_SIZE = "5000/150000";
const START_MS_MAX = 30 * 60 * 1000;
const PANEL_MS_MAX = 60_000;
const SCROLL_MS = 10_000;
const SCROLL_PX_PER_FRAME = 120;

/**
 * Runs the benchmark.
 * @param {string} url The page's address.
 * @param {string | undefined} size `NODES/PODS`. The Pods are rounded up to a multiple of 300.
 * @param {(what: string, result: string) => void} report Prints one result.
 */
export async function largest(url, size, report) {
  const [, nodes, pods] = /^([1-9]\d*)\/([1-9]\d*)$/.exec(size ?? FULL_SIZE) ?? [];
  if (!nodes) throw new Error(`"${size}" isn't a size. Use largest=NODES/PODS, such as largest=1000/30000.`);
  const replicas = Math.ceil(Number(pods) / DEPLOYMENTS);
  const { page, context } = await open("", { url });
  context.setDefaultTimeout(START_MS_MAX);
  await start(page, Number(nodes), replicas);
  const begun = Date.now();
  const stopCounting = await countFrames(page);
  await waitForPods(page, replicas);
  report(`${nodes} nodes, until ${replicas * DEPLOYMENTS} Pods run`, `${((Date.now() - begun) / 1000).toFixed(1)} s`);
  report("the node grid during start-up", await stopCounting());
  report("wasm memory after start-up", await workerMemory(page));

  context.setDefaultTimeout(PANEL_MS_MAX);
  report("scrolling through Resources", await scrollResources(page));
  report("wasm memory at the end", await workerMemory(page));
  await context.close();
}

/**
 * Starts the scenario: with its button at full size, and from an edited file otherwise.
 * @param {Page} page
 * @param {number} nodes
 * @param {number} replicas The replicas of each Deployment.
 */
export async function start(page, nodes, replicas) {
  const full = readFileSync(SCENARIO, "utf8");
  const text = full.replace(/nodes: \d+/, `nodes: ${nodes}`).replace(/--replicas=\d+/, `--replicas=${replicas}`);
  if (text === full) {
    await myCluster(page, "New cluster");
    await press(page, "Start the largest cluster");
  } else {
    await openFile(page, { name: "largest.yaml", mimeType: "text/yaml", buffer: Buffer.from(text) });
  }
  // A command that is typed before the file has been read would run in the old cluster.
  await page.getByText(`${nodes} nodes are ready`).first().waitFor();
}

/**
 * Waits until every Deployment has all its Pods ready.
 * @param {Page} page
 * @param {number} replicas
 */
export async function waitForPods(page, replicas) {
  const complete = `kubectl get deployments -A | grep -c ' ${replicas}/${replicas} '`;
  await type(page, `until [ $(${complete}) = ${DEPLOYMENTS} ]; do sleep 1; done; echo ready-$((1 + 1))`);
  await page.getByText("ready-2").first().waitFor();
}

/**
 * Starts timing the page's frames.
 * @param {Page} page
 * @returns {Promise<() => Promise<string>>} A function that stops timing and describes the frame rate.
 */
async function countFrames(page) {
  const timer = await page.evaluateHandle(() => {
    const state = { times: [], isStopped: false };
    const frame = () => {
      state.times.push(performance.now());
      if (!state.isStopped) requestAnimationFrame(frame);
    };
    frame();
    return state;
  });
  return async () => {
    const times = await timer.evaluate((state) => Object.assign(state, { isStopped: true }).times);
    const gaps = times.slice(1).map((time, at) => time - times[at]).toSorted((a, b) => a - b);
    const rate = (1000 * gaps.length) / (times.at(-1) - times[0]);
    return `${rate.toFixed(1)} frames/s, p95 ${gaps[Math.floor(gaps.length * 0.95)].toFixed(0)} ms, longest ${gaps.at(-1).toFixed(0)} ms`;
  };
}

/**
 * Returns the size of the worker's wasm memory, which never shrinks.
 * @param {Page} page
 */
export async function workerMemory(page) {
  const sizes = await Promise.all(page.workers().map((worker) => worker.evaluate(() => globalThis.memory?.buffer.byteLength ?? 0)));
  return `${Math.round(Math.max(...sizes) / 2 ** 20)} MiB`;
}

/**
 * Opens the table of all Pods, scrolls it on every frame, and describes the frame rate.
 * @param {Page} page
 */
export async function scrollResources(page) {
  await diagram(page, "Resources");
  await page.locator(".resources td.name").first().waitFor();
  const stopCounting = await countFrames(page);
  await page.locator(".resources .rows").evaluate(
    async (rows, [ms, step]) => {
      for (const end = performance.now() + ms; performance.now() < end; ) {
        rows.scrollTop = (rows.scrollTop + step) % (rows.scrollHeight - rows.clientHeight);
        await new Promise(requestAnimationFrame);
      }
    },
    [SCROLL_MS, SCROLL_PX_PER_FRAME],
  );
  return stopCounting();
}

// @ts-check
// node tests/browser/secrets-bench.mjs
// Compares the worker's CPU time for 100 failing Deployments with one Secret and with 300. It measures the page in `dist/`,
// and needs Linux, which reports the CPU time of each thread.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { running } from "./bench-frames.mjs";
import { baseUrl, close, launch } from "./harness.mjs";

const DEPLOYMENTS = 100;
const KEY_LINES = 25;
/** By then, every container has crashed. */
const WARM_UP_MS = 20_000;
const SAMPLE_MS = 20_000;
const RATIO_MAX = 1.5;

/** @param {number} number */
function secret(number) {
  const lines = Array.from({ length: KEY_LINES }, (_, line) => createHash("sha384").update(`${number}/${line}`).digest("base64"));
  return { apiVersion: "v1", kind: "Secret", metadata: { name: `key-${number}` }, stringData: { key: lines.join("\n") } };
}

/** @param {number} number */
function failingDeployment(number) {
  const labels = { app: `app-${number}` };
  const containers = [{ name: "app", image: "busybox", command: ["sh", "-c", "echo error: cannot reach the database; exit 1"] }];
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } };
  return { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: labels.app }, spec };
}

/** Returns the CPU time that the browser's workers have used, in milliseconds. */
async function workerCpuMs() {
  const session = await (await launch()).newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");

  let nanoseconds = 0;
  for (const { id, type } of processInfo) {
    if (type !== "renderer") continue;
    for (const thread of readdirSync(`/proc/${id}/task`)) {
      const read = (/** @type {string} */ name) => readFileSync(`/proc/${id}/task/${thread}/${name}`, "utf8");
      if (read("comm").startsWith("DedicatedWorker")) nanoseconds += Number.parseInt(read("schedstat"), 10);
    }
  }
  return nanoseconds / 1e6;
}

/** @param {number} secretCount */
async function measure(secretCount) {
  const objects = [
    ...Array.from({ length: secretCount }, (_, number) => secret(number)),
    ...Array.from({ length: DEPLOYMENTS }, (_, number) => failingDeployment(number)),
  ];
  const manifests = objects.map((object) => `  ${JSON.stringify(object)}\n`).join("  ---\n");
  const { page } = await running(await baseUrl(), `apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: secrets}\nmanifests: |\n${manifests}`);
  await sleep(WARM_UP_MS);

  const beforeMs = await workerCpuMs();
  await sleep(SAMPLE_MS);
  const usedMs = (await workerCpuMs()) - beforeMs;

  const text = await page.locator("body").innerText();
  assert.ok(text.includes(`Problems\n${DEPLOYMENTS}\n`), "all Deployments fail");
  console.log(`Secrets: ${secretCount}, worker: ${usedMs.toFixed(0)} ms of CPU time in ${SAMPLE_MS} ms`);
  await close();
  return usedMs;
}

const oneMs = await measure(1);
const ratio = (await measure(300)) / oneMs;
console.log(`Ratio: ${ratio.toFixed(2)}, limit: ${RATIO_MAX}`);
process.exitCode = ratio <= RATIO_MAX ? 0 : 1;

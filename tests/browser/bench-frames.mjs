// Measures the page's frame rate, for `cargo xtask bench --page` and `--against`.

import { enter, openTerminal } from "./bench-prompt.mjs";
import { drop, inDetails } from "./hands.mjs";
import { launch, open } from "./harness.mjs";

/** How long a measurement lasts. */
export const LOOK_MS = 10_000;
/** How long a large cluster may take to start. */
export const WAIT_MS_MAX = 5 * 60 * 1000;

/** Measures the frame rate during a rolling restart of 1,000 Pods. `prepare` gets the page first. */
export async function rolloutFrameRate(url, slowdown, prepare = async () => {}) {
  try {
    const { page } = await filled(url, 20, 1000);
    await prepare(page);
    await restart(page);
    return await frameRate(page, slowdown);
  } finally {
    await closePages();
  }
}

/** Measures the time from each key to the picture that shows it, during a rolling restart of 5,000 Pods. */
export async function typingDelay(url, slowdown = 1) {
  const text = "kubectl get pods --all-namespaces --watch";
  try {
    const { page, context } = await filled(url, 100, 5000);
    await (await context.newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate: slowdown });
    await restart(page);
    await page.evaluate(() => {
      globalThis.slowKeys = [];
      const note = (list) => globalThis.slowKeys.push(...list.getEntriesByName("keydown").map(({ duration }) => duration));
      new PerformanceObserver(note).observe({ type: "event", durationThreshold: 16, buffered: false });
    });

    await openTerminal(page);
    await page.keyboard.type(text, { delay: 100 });
    await page.waitForTimeout(1000);

    // The browser doesn't report keys that took less than a frame.
    const slow = await page.evaluate(() => globalThis.slowKeys);
    const keys = sorted([...Array(Math.max(0, text.length - slow.length)).fill(8), ...slow]);
    return { p75_ms: at(keys, 0.75), longest_ms: at(keys, 1) };
  } finally {
    await closePages();
  }
}

/** Shows the manifest of the Deployment diagram. Earlier builds have a button for it above the diagram. */
export async function openManifest(page) {
  await page.locator("[data-show=deployment] .stage .drawing text", { hasText: "many" }).first().waitFor();
  if (await page.locator(".manifest-button").count()) await page.locator(".manifest-button").click();
  else await inDetails(page, "Manifest");

  await page.locator(".manifest-line").first().waitFor();
}

/** Closes the harness's pages. One that a failure left open would slow the later benchmarks. */
export async function closePages() {
  await Promise.all((await launch()).contexts().map((context) => context.close()));
}

/** Returns a scenario with one Deployment, `many`. */
export const cluster = (nodes, pods) => `apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: figures, title: Figures}
cluster: {nodes: ${nodes}, cpu: '64', memory: 256Gi}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: many}
  spec:
    replicas: ${pods}
    selector: {matchLabels: {app: many}}
    template:
      metadata: {labels: {app: many}}
      spec: {containers: [{name: c, image: nginx:1.27}]}
`;

/** Starts a rolling restart of `many`. */
export const restart = (page) => enter(page, "kubectl rollout restart deployment many");

/** Returns a percentile of sorted numbers. */
export const at = (sorted, share) => sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
/** Returns the numbers in ascending order. */
export const sorted = (numbers) => numbers.toSorted((left, right) => left - right);

/** A page that runs a scenario. */
export async function running(url, scenario) {
  const { page, context } = await open("", { url });
  await page.locator('[data-key^="pod/default/web-"]').first().waitFor({ state: "attached" });
  await drop(page, { "figures.yaml": scenario });
  return { page, context };
}

/** Opens a cluster of this size, and waits until its Pods are ready. */
export async function filled(url, nodes, pods) {
  const { page, context } = await running(url, cluster(nodes, pods));
  // The browser reads the file in the background, and a command must not overtake it.
  await page.locator('[data-key^="pod/default/web-"]').first().waitFor({ state: "detached", timeout: WAIT_MS_MAX });
  await enter(page, `kubectl rollout status deployment many`);
  await page.getByText("successfully rolled out").first().waitFor({ timeout: WAIT_MS_MAX });
  return { page, context };
}

/** The time that a page's thread has worked, in milliseconds. Other programs of the machine do not count. */
async function worked(session) {
  const { metrics } = await session.send("Performance.getMetrics");
  return 1000 * metrics.find(({ name }) => name === "TaskDuration").value;
}

/** Measures the gaps between frames, and the main thread's CPU time per frame. */
export async function frameRate(page, slowdown = 1) {
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  await session.send("Emulation.setCPUThrottlingRate", { rate: slowdown });
  const before = await worked(session);

  const pauses = await page.evaluate(
    (ms) =>
      new Promise((resolve) => {
        const pauses = [];
        let last = performance.now();
        const end = last + ms;
        const frame = () => {
          const now = performance.now();
          pauses.push(now - last);
          last = now;
          if (now < end) requestAnimationFrame(frame);
          else resolve(pauses);
        };
        requestAnimationFrame(frame);
      }),
    LOOK_MS,
  );

  const work = (await worked(session)) - before;
  await session.send("Emulation.setCPUThrottlingRate", { rate: 1 });

  const all = sorted(pauses);
  const rate = (1000 * pauses.length) / pauses.reduce((sum, pause) => sum + pause, 0);
  return { frames_per_s: rate, p95_ms: at(all, 0.95), longest_ms: at(all, 1), work_ms: work / pauses.length };
}

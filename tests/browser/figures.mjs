// node tests/browser/figures.mjs URL COMPRESSED_URL [PART…]
// What a person feels of the page: how soon it lives, how evenly it draws while much changes, how quickly a key shows,
// and what it takes while nothing happens. Prints a row for each; PART (`start`, `frames`, `dense`, `map`, `typing`,
// `lanes`, `idle`, `code`, `limits`) takes some of them. `limits` exits with 1 if startup or scrolling past figures is too slow.

import { once } from "node:events";
import { createServer } from "node:http";
import { code } from "./code-bench.mjs";
import { clock, place } from "./hands.mjs";
import { largest } from "./largest.mjs";
import { close, launch, open, press, type } from "./harness.mjs";

const [url, compressed, ...wanted] = process.argv.slice(2);
/** A slow telephone: 1.6 Mbit/s, and 150 ms there and back. */
const SLOW = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 };
const LOOK_MS = 10_000;
const WAIT_MS_MAX = 5 * 60 * 1000;

const cluster = (nodes, pods) => `apiVersion: orrery.dev/v1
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

/** Forty Deployments of three Pods with a Service each, in which each of the first thirteen calls three others. */
const application = () => {
  const workload = (n) => {
    const calls = [1, 2, 3].map((i) => 3 * n + i).filter((to) => to < 40);
    const env = calls.map((to) => `{name: APP_${to}_URL, value: "http://app-${to}/"}`);
    return `  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: app-${n}}
  spec:
    replicas: 3
    selector: {matchLabels: {app: app-${n}}}
    template:
      metadata: {labels: {app: app-${n}}}
      spec: {containers: [{name: c, image: "nginx:1.27", env: [${env.join(", ")}]}]}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: app-${n}}
  spec: {selector: {app: app-${n}}, ports: [{port: 80}]}
`;
  };
  const head = cluster(10, 0).split("manifests:")[0];
  return `${head}view: {diagram: application}\nmanifests: |\n${Array.from({ length: 40 }, (_, n) => workload(n)).join("  ---\n")}`;
};

const at = (sorted, share) => sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
const sorted = (numbers) => numbers.toSorted((one, other) => one - other);

/** From the first byte that is asked for to the first picture of the live cluster. */
async function start(address, network) {
  const context = await (await launch()).newContext({ viewport: { width: 1366, height: 768 } });
  const page = await context.newPage();
  await page.addInitScript(() => {
    const look = () => {
      const begun = document.body?.querySelector(":scope > :not(noscript, script, #still)");
      if (begun && !document.getElementById("still")) window.__live = performance.now();
      else requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  });
  const session = await context.newCDPSession(page);
  if (network) await session.send("Network.emulateNetworkConditions", network);
  await page.goto(address, { waitUntil: "commit" });
  await page.waitForFunction(() => window.__live, undefined, { timeout: WAIT_MS_MAX });
  const [seen, live] = await page.evaluate(() => [
    performance.getEntriesByName("first-contentful-paint")[0]?.startTime ?? 0,
    window.__live,
  ]);
  await context.close();
  return `something to look at after ${Math.round(seen)} ms, the live cluster after ${Math.round(live)} ms`;
}

/** A page that runs a scenario. */
async function running(scenario) {
  const { page, context } = await open("", { url });
  await page.locator("#more > summary").click();
  await page.getByText("New cluster").first().click();
  const file = { name: "figures.yaml", mimeType: "text/yaml", buffer: Buffer.from(scenario) };
  await page.locator(".fileline input").setInputFiles(file);
  return { page, context };
}

/** A page with a cluster of so many nodes and pods, all of them running. */
async function filled(nodes, pods) {
  const { page, context } = await running(cluster(nodes, pods));
  await type(page, `kubectl rollout status deployment many`);
  await page.getByText("successfully rolled out").first().waitFor({ timeout: WAIT_MS_MAX });
  return { page, context };
}

/** The time that a page's thread has worked, in milliseconds. Other programs of the machine do not count. */
async function worked(session) {
  const { metrics } = await session.send("Performance.getMetrics");
  return 1000 * metrics.find(({ name }) => name === "TaskDuration").value;
}

/** The pauses between the pictures of a while, as the page itself sees them, and what the page works for each. */
async function frames(page, slower = 1) {
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  await session.send("Emulation.setCPUThrottlingRate", { rate: slower });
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
  return `${rate.toFixed(1)} frames/s, p95 ${at(all, 0.95).toFixed(0)} ms, longest ${at(all, 1).toFixed(0)} ms, ` +
    `${(work / pauses.length).toFixed(1)} ms of work each`;
}

/** From each key to the picture that shows it, at the 75th percentile. */
async function typing(page) {
  await page.evaluate(() => {
    window.__keys = [];
    const note = (list) => list.getEntries().forEach((entry) => entry.name === "keydown" && window.__keys.push(entry.duration));
    new PerformanceObserver(note).observe({ type: "event", durationThreshold: 16, buffered: false });
  });
  await page.locator("#command").click();
  const text = "kubectl get pods --all-namespaces --watch";
  await page.keyboard.type(text, { delay: 100 });
  await page.waitForTimeout(1000);
  const slow = await page.evaluate(() => window.__keys);
  // Keys that were quicker than a picture are not told of.
  const keys = sorted([...Array(Math.max(0, text.length - slow.length)).fill(8), ...slow]);
  return `p75 ${at(keys, 0.75)} ms, longest ${at(keys, 1)} ms`;
}

/** The share of a core that all processes of the browser take. */
async function load(page) {
  const session = await (await launch()).newBrowserCDPSession();
  const used = async () => (await session.send("SystemInfo.getProcessInfo")).processInfo;
  const before = await used();
  await page.waitForTimeout(LOOK_MS);
  const after = await used();
  const parts = {};
  for (const { id, type, cpuTime } of after) {
    const earlier = before.find((process) => process.id === id)?.cpuTime ?? 0;
    parts[type] = (parts[type] ?? 0) + ((cpuTime - earlier) * 100_000) / LOOK_MS;
  }
  const total = Object.values(parts).reduce((sum, part) => sum + part, 0);
  const words = Object.entries(parts).filter(([, part]) => part >= 0.5).map(([type, part]) => `${type} ${part.toFixed(1)}`);
  return `${total.toFixed(1)} % of a core (${words.join(", ")})`;
}

/** From a press to the picture of 500 writes as lanes: on the way back to them, and coming from another diagram. */
async function lanes(page) {
  const moveTo = async (second) => {
    const { x, y } = await place(page, second);
    // The times stand in the lower part of the line.
    await page.mouse.move(x, y + 18, { steps: 4 });
  };
  await page.waitForTimeout(3000);
  const from = await clock(page);
  await type(page, "for i in $(seq 500); do kubectl annotate --overwrite namespace default n=$i > /dev/null; done; echo all $i");
  await page.getByText("all 500").waitFor({ timeout: WAIT_MS_MAX });
  await page.waitForTimeout(3000);
  await moveTo(from - 1);
  await page.mouse.down();
  await moveTo(await clock(page));
  await page.mouse.up();
  const shown = (name) =>
    page.getByRole("button", { name, exact: true }).evaluate(async (button) => {
      const frame = () => new Promise(requestAnimationFrame);
      const said = () => document.querySelector(".stage .says p")?.textContent ?? "";
      const begun = performance.now();
      button.click();
      while (!said().includes("No Pod started")) {
        if (performance.now() > begun + 10_000) throw new Error(`no lanes: ${said()}`);
        await frame();
      }
      await frame();
      return Math.round(performance.now() - begun);
    });
  const first = await shown("Show Pod timeline");
  await page.locator(".rail").getByRole("button", { name: "Service", exact: true }).click();
  await page.waitForTimeout(1000);
  return `${first} ms with the replay of their commands, ${await shown("Pod timeline")} ms to draw them`;
}

/**
 * From the opening of the page to a live cluster on the screen, on a server next door with nothing cached: so many times
 * as long as a loop takes that was run beside it. On two quiet cores that loop takes 0.55 s, and the page 1.3 s.
 */
const LIVE_LOOPS_MAX = 4;
/** A machine that does other things at the same time deserves a few tries; the bound stays. */
const TRIES = 6;
/** 60 frames a second, and a little for the clock. */
const FRAME_MS_MAX = 17.5;

/** Runs before anything of the page: notes when the outline first shows three Ready nodes and Running pods. */
function watchForLife() {
  const named = (words) => document.querySelectorAll(`[role=treeitem][aria-label${words}]`);
  const look = () => {
    const nodes = [...named('^="node-"')].filter((item) => item.ariaLabel.endsWith(", Ready"));
    const pods = [...named('^="pod default/web-"')].filter((item) => item.ariaLabel.endsWith(", Running"));
    if (nodes.length !== 3 || pods.length !== 3) return;
    globalThis.__live = performance.now();
    observer.disconnect();
  };
  const observer = new MutationObserver(look);
  observer.observe(document, { subtree: true, childList: true, attributes: true, attributeFilter: ["aria-label"] });
}

/** How long this machine takes now for a fixed piece of work. */
function loop() {
  const begun = performance.now();
  let x = 1;
  for (let i = 0; i < 3e8; i++) x = (Math.imul(x, 1664525) + 1013904223) | 0;
  return x === 0 ? Infinity : performance.now() - begun;
}

/** Scrolls through the page; gives the time between two frames, that of the middle one. */
async function scrolled() {
  const frame = () => new Promise(requestAnimationFrame);
  const gaps = [];
  for (let before = await frame(), y = 0; y < 3_000; y += 25) {
    scrollTo(0, y);
    const now = await frame();
    gaps.push(now - before);
    before = now;
  }
  return gaps.toSorted((one, other) => one - other)[gaps.length >> 1];
}

/**
 * Measures the time until the cluster is live, relative to `loop`.
 * @returns {Promise<{ ok: boolean, text: string }>}
 */
async function relativeStartup() {
  const { page, context } = await open("", { url, init: watchForLife });
  const live = await (await page.waitForFunction(() => globalThis.__live)).jsonValue();
  await context.close();
  const other = await (await launch()).newPage();
  const loops = live / (await other.evaluate(loop));
  await other.close();
  return { ok: loops <= LIVE_LOOPS_MAX, text: `${Math.round(live)} ms, ${loops.toFixed(1)} loops` };
}

/**
 * Measures the frame time while scrolling through an article with ten figures, first as pictures and then live.
 * @returns {Promise<{ ok: boolean, text: string }>}
 */
async function relativeScrolling() {
  const shows = ["cluster", "service", "deployment", "pod", "labels", "shelf", "namespace", "race", "rights", "reach"];
  const html = `<!doctype html><title>An article</title><script type="module" src="${url}embed/orrery.js"></script>
    <style>body { margin: 0 auto; width: 720px } orrery-cluster { display: block; height: 420px }</style>
    ${shows.map((show) => `<p>A paragraph.</p><orrery-cluster show="${show}"></orrery-cluster>`).join("")}`;
  const server = createServer((_, response) => response.writeHead(200, { "Content-Type": "text/html" }).end(html));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const page = await (await launch()).newPage({ viewport: { width: 1000, height: 700 } });
  await page.goto(`http://127.0.0.1:${server.address().port}/`);
  const still = await page.evaluate(scrolled);
  for (const figure of await page.locator("orrery-cluster").all()) {
    await figure.evaluate((figure) => figure.setAttribute("live", ""));
    await figure.scrollIntoViewIfNeeded();
    await page.waitForFunction((figure) => figure.live, await figure.elementHandle(), { timeout: WAIT_MS_MAX });
  }
  const live = await page.evaluate(scrolled);
  await page.close();
  server.close();
  const text = `${live.toFixed(1)} ms per frame, ${still.toFixed(1)} ms as pictures`;
  return { ok: live < Math.max(FRAME_MS_MAX, still * 1.1), text };
}

/**
 * Repeats a measurement until it is within its limit, and sets the exit code if it never is.
 * @param {() => Promise<{ ok: boolean, text: string }>} measure
 * @returns {Promise<string>} The last result.
 */
async function withinLimit(measure) {
  let result;
  for (let left = TRIES; left > 0 && !result?.ok; left--) result = await measure();
  if (!result.ok) process.exitCode = 1;
  return result.ok ? result.text : `${result.text} (too slow)`;
}

const restart = (page) => type(page, "kubectl rollout restart deployment many");

const PARTS = {
  start: async (say) => {
    say("start, from this machine", await start(url));
    say("start, at 1.6 Mbit/s", await start(compressed, SLOW));
  },
  limits: async (say) => {
    say("start, relative to a fixed loop", await withinLimit(relativeStartup));
    say("scrolling past ten live figures", await withinLimit(relativeScrolling));
  },
  idle: async (say) => {
    const { page, context } = await open("", { url });
    await page.waitForTimeout(8000);
    say("idle, the clock runs", await load(page));
    await context.close();
  },
  frames: async (say) => {
    const { page, context } = await filled(20, 1000);
    await restart(page);
    say("1,000 pods change", await frames(page));
    await page.getByText("successfully rolled out").first().waitFor();
    await restart(page);
    say("1,000 pods change, four times slower", await frames(page, 4));
    await context.close();
  },
  typing: async (say) => {
    const { page, context } = await filled(100, 5000);
    await restart(page);
    say("typing while 5,000 pods are replaced", await typing(page));
    await context.close();
  },
  lanes: async (say) => {
    const { page, context } = await filled(3, 1);
    say("500 writes as lanes", await lanes(page));
    await context.close();
  },
  map: async (say) => {
    const { page, context } = await running(application());
    await page.getByText("120 of 120 Pods ready").first().waitFor({ timeout: WAIT_MS_MAX });
    await type(page, "while true; do kubectl rollout restart deployment > /dev/null; sleep 5; done");
    say("the map while 40 workloads roll out", await frames(page));
    await context.close();
  },
  code: (say) => code(url, say),
  dense: async (say) => {
    const { page, context } = await filled(5000, 5000);
    await press(page, "All nodes");
    await restart(page);
    say("5,000 nodes as a grid", await frames(page));
    await context.close();
  },
};

for (const part of wanted.length > 0 ? wanted : Object.keys(PARTS)) {
  const say = (what, result) => console.log(`| ${what} | ${result} |`);
  const [name, size] = part.split("=");
  await (name === "largest" ? largest(url, size, say) : PARTS[part](say));
}
await close();

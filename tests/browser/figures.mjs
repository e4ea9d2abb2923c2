// node tests/browser/figures.mjs URL BINARY [PART…]
// Runs the benchmarks of `cargo xtask bench --page`, and prints a row for each. PART is a key of `PARTS` or `GROUPS`, or
// `largest`. Only `grading` needs BINARY. Exits with 1 if a benchmark fails, as `limits` does if figures slow scrolling.

import {
  LOOK_MS, WAIT_MS_MAX, closePages, cluster, filled, frameRate, restart, rolloutFrameRate, running, typingDelay,
} from "./bench-frames.mjs";
import { serveArticle } from "./bench-servers.mjs";
import { Build, WAITS } from "./bench-waits.mjs";
import { code } from "./code-bench.mjs";
import { components } from "./component-bench.mjs";
import { clock, diagram, place } from "./hands.mjs";
import { largest } from "./largest.mjs";
import { close, launch, open, press, type } from "./harness.mjs";

const [url, binary, ...wanted] = process.argv.slice(2);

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

/** Measures the frame rate, and formats the result. */
const frames = async (page) => describeFrames(await frameRate(page));

function describeFrames({ frames_per_s, p95_ms, longest_ms, work_ms }) {
  const gaps = `p95 ${p95_ms.toFixed(0)} ms, longest ${longest_ms.toFixed(0)} ms`;
  return `${frames_per_s.toFixed(1)} frames/s, ${gaps}, ${work_ms.toFixed(1)} ms of work each`;
}

function describeWait({ paint_s, prompt_s, wait_s, command_s }) {
  const times = Object.entries({ "first content": paint_s, "typing accepted": prompt_s, ready: wait_s, "command answered": command_s });
  return times.filter(([, seconds]) => seconds).map(([event, seconds]) => `${event} after ${seconds.toFixed(2)} s`).join(", ");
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
  await page.locator(".view-tabs").getByRole("button", { name: "Containers" }).click();
  await page.waitForTimeout(1000);
  return `${first} ms with the replay of their commands, ${await shown("Timeline")} ms to draw them`;
}

/** A machine that does other things at the same time deserves a few tries; the bound stays. */
const TRIES = 6;
/** 60 frames a second, and a little for the clock. */
const FRAME_MS_MAX = 17.5;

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
 * Measures the frame time while scrolling through an article with ten figures, first as pictures and then live.
 * @returns {Promise<{ ok: boolean, text: string }>}
 */
async function relativeScrolling(article) {
  const page = await (await launch()).newPage({ viewport: { width: 1000, height: 700 } });
  await page.goto(article);
  const still = await page.evaluate(scrolled);
  for (const figure of await page.locator("orrery-cluster").all()) {
    await figure.evaluate((figure) => figure.setAttribute("live", ""));
    await figure.scrollIntoViewIfNeeded();
    await page.waitForFunction((figure) => figure.live, await figure.elementHandle(), { timeout: WAIT_MS_MAX });
  }
  const live = await page.evaluate(scrolled);
  await page.close();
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

/** Reports a failed benchmark, so that the others can still run. */
function failed(error) {
  process.exitCode = 1;
  return `failed: ${error.message.split("\n")[0]}`;
}

/** Prints a row for each CPU slowdown. */
async function atEachSlowdown(say, name, measure) {
  say(name, await measure(1).catch(failed));
  say(`${name}, 4× slowdown`, await measure(4).catch(failed));
}

const build = new Build(url, binary);
const waitPart = (name) => (say) => atEachSlowdown(say, name, async (slowdown) => describeWait(await WAITS[name](build, slowdown)));

const GROUPS = { start: ["first-visit", "slow-visit"], waits: Object.keys(WAITS) };
const PARTS = {
  ...Object.fromEntries(GROUPS.waits.map((name) => [name, waitPart(name)])),
  limits: async (say) => {
    say("scrolling past ten live figures", await withinLimit(() => serveArticle(url, "", relativeScrolling)));
  },
  idle: async (say) => {
    const { page, context } = await open("", { url });
    await page.waitForTimeout(8000);
    say("idle, the clock runs", await load(page));
    await context.close();
  },
  frames: (say) => atEachSlowdown(say, "1,000 Pods change", (slowdown) => rolloutFrameRate(url, slowdown).then(describeFrames)),
  typing: async (say) => {
    const { p75_ms, longest_ms } = await typingDelay(url);
    say("typing while 5,000 pods are replaced", `p75 ${p75_ms} ms, longest ${longest_ms} ms`);
  },
  lanes: async (say) => {
    const { page, context } = await filled(url, 3, 1);
    say("500 writes as lanes", await lanes(page));
    await context.close();
  },
  map: async (say) => {
    const { page, context } = await running(url, application());
    await page.getByText("120 of 120 Pods ready").first().waitFor({ timeout: WAIT_MS_MAX });
    await type(page, "while true; do kubectl rollout restart deployment > /dev/null; sleep 5; done");
    say("the map while 40 workloads roll out", await frames(page));
    await context.close();
  },
  code: (say) => code(url, say),
  components: (say) => components(build, say),
  dense: async (say) => {
    const { page, context } = await filled(url, 5000, 5000);
    await diagram(page, "All nodes");
    await restart(page);
    say("5,000 nodes as a grid", await frames(page));
    await context.close();
  },
};

const say = (what, result) => console.log(`| ${what} | ${result} |`);

async function runPart(part) {
  const [name, size] = part.split("=");
  if (name === "largest") return largest(url, size, say);
  if (!PARTS[name]) throw new Error(`no such benchmark; choose from ${Object.keys({ ...GROUPS, ...PARTS, largest }).join(", ")}`);
  return PARTS[name](say);
}

for (const part of wanted.length > 0 ? wanted.flatMap((name) => GROUPS[name] ?? name) : Object.keys(PARTS)) {
  try {
    await runPart(part);
  } catch (error) {
    say(part, failed(error));
    await closePages();
  }
}
await build.close();
await close();

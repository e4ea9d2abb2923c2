// Benchmarks of what a visitor waits for, shared by `cargo xtask bench --page` and `--against`. They run with the service
// worker and compressed modules, and use only elements and messages that older builds have too.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { Profile } from "./bench-profile.mjs";
import { openTerminal } from "./bench-prompt.mjs";
import { serveArticle, serveSlowly } from "./bench-servers.mjs";
import { autosaved, clock, door, more } from "./hands.mjs";

/** @typedef {import("playwright-core").Page} Page */

const DEFAULT_POD = '[data-key^="pod/default/web-"]';
const LESSON = "#lesson/nobody-answers";
/** The long run has its own URL, so that a repeat visit doesn't restore it. */
const LONG_RUN = "#own/45";
const WORK_SECONDS = 45 * 60;
/** A student's commands, spread evenly over `WORK_SECONDS`. The default cluster's client sends requests throughout. */
const WORK = [
  "kubectl get nodes",
  "kubectl get pods -o wide",
  "kubectl describe deployment web",
  "kubectl scale deployment web --replicas=5",
  "kubectl get endpointslices",
  "kubectl logs deployment/web --tail=5",
  "kubectl create deployment api --image=nginx:1.27 --replicas=2",
  "kubectl expose deployment api --port=80",
  "kubectl get services",
  "kubectl create configmap settings --from-literal=mode=test",
  "kubectl set env deployment/api --from=configmap/settings",
  "kubectl rollout status deployment api",
  "kubectl exec deployment/api -- env",
  "kubectl set image deployment/api nginx=ngnix:1.27",
  "kubectl get pods",
  "kubectl describe pods -l app=api",
  "kubectl rollout undo deployment api",
  "kubectl get events",
  "kubectl cordon node-2",
  "kubectl rollout restart deployment web",
  "kubectl uncordon node-2",
  "kubectl create namespace staging",
  "kubectl run try --image=nginx:1.27 -n staging",
  "kubectl get pods -A",
  "kubectl create job once --image=busybox:1.36 -- echo done",
  "kubectl logs job/once",
  "kubectl delete namespace staging --wait=false",
  "kubectl scale deployment web --replicas=3",
  "kubectl get deployment web -o yaml",
  "kubectl get all",
];

/** Each benchmark by name. It resolves to seconds: `wait_s` and, if it enters a command, `command_s`. A visit also has `prompt_s`. */
export const WAITS = {
  "first-visit": firstVisit,
  "slow-visit": slowVisit,
  "repeat-visit": repeatVisit,
  lesson,
  reload,
  figures,
  grading,
};

/** A served page, with the setup that its benchmarks share. */
export class Build {
  /** @type {Profile | undefined} A profile that has visited the page before. */
  profile;
  /** @type {number | undefined} The virtual second at which the long run was last seen. */
  longRunSeconds;
  /** @type {string | undefined} The submission codes of a class. */
  codes;

  /**
   * @param {string} url
   * @param {string} [binary] The `orrery` binary of the same version, which only `grading` needs.
   */
  constructor(url, binary) {
    this.url = url;
    this.binary = binary;
  }

  /** Like `Profile.inTab`, in a profile that has visited the page before. */
  async inTab(slowdown, action) {
    if (!this.profile) await firstVisit(this, 1);
    return this.profile.inTab(slowdown, action);
  }

  /** Closes the browser and deletes its profile. */
  async close() {
    await this.profile?.close();
  }
}

async function firstVisit(build, slowdown) {
  const profile = await Profile.create();
  try {
    return await profile.inTab(slowdown, async (page) => {
      const times = await visit(page, build.url);
      if (build.profile) return times;

      // The later benchmarks return to this profile, so the page must finish storing its files.
      await page.waitForFunction(() => navigator.serviceWorker.controller, undefined, { polling: 100 });
      await autosaved(page, "kubectl get pods");
      await profile.settle();
      build.profile = profile;
      return times;
    });
  } finally {
    if (build.profile !== profile) await profile.close();
  }
}

function slowVisit(build, slowdown) {
  return serveSlowly(build.url, (url) => Profile.once(slowdown, (page) => visit(page, url)));
}

function repeatVisit(build, slowdown) {
  return build.inTab(slowdown, (page) => visit(page, build.url));
}

function lesson(build, slowdown) {
  return build.inTab(slowdown, async (page) => {
    const { wait_s } = await openLive(page, build.url + LESSON, { selector: ".lesson button" });
    return { wait_s };
  });
}

async function reload(build, slowdown) {
  const url = build.url + LONG_RUN;
  build.longRunSeconds ??= await build.inTab(1, (page) => work(page, url));

  return build.inTab(slowdown, async (page) => {
    const { wait_s, clockSeconds } = await openLive(page, url, { clockSecondsMin: WORK_SECONDS });
    const { output, command_s } = await runCommand(page, "kubectl get pods");

    const drift = Math.abs(clockSeconds - build.longRunSeconds);
    assert.ok(drift < 30, `the run was left at ${build.longRunSeconds} s, but came back at ${clockSeconds} s`);
    assert.match(output, /^once-\S+ +0\/1 +Completed/m, "the reloaded run lacks the Pod of its Job");
    build.longRunSeconds = await clock(page);
    return { wait_s, command_s };
  });
}

/** Opens an article for the first time, in a window that shows all its figures, because hidden ones don't start. */
function figures(build, slowdown) {
  const allLive = () => {
    const figures = [...document.querySelectorAll("orrery-cluster")];
    return figures.length > 0 && figures.every((figure) => figure.live) && performance.now() / 1000;
  };

  return serveArticle(build.url, "live", (url) =>
    Profile.once(slowdown, async (page) => {
      await page.setViewportSize({ width: 800, height: 4800 });
      await page.goto(url, { waitUntil: "commit" });
      return { wait_s: await (await page.waitForFunction(allLive, undefined, { polling: 50 })).jsonValue() };
    }),
  );
}

function grading(build, slowdown) {
  build.codes ??= execFileSync(build.binary, ["lesson", "students", "--codes"], { encoding: "utf8" });

  return build.inTab(slowdown, async (page) => {
    await openLive(page, build.url);
    // An earlier build has the form in a dialog.
    await ((await page.locator(".doors").count()) ? door(page, "Teach") : more(page, "Teach a class"));
    await page.getByLabel("Paste all submission codes here").fill(build.codes);
    await build.profile.settle();

    const begunMs = await page.getByRole("button", { name: "Grade submissions" }).evaluate((button) => {
      setTimeout(() => button.click());
      return performance.now();
    });
    const graded = () => document.body.textContent.includes(" of 30 completed") && performance.now();
    const endedMs = await (await page.waitForFunction(graded, undefined, { polling: 25 })).jsonValue();

    const isSolved = await page.evaluate(() => document.body.textContent.includes("30 of 30 completed"));
    assert.ok(isSolved, "not every submission passed; check that the binary and the page are of the same version");
    return { wait_s: (endedMs - begunMs) / 1000 };
  });
}

/** Opens the default cluster, and enters a command as soon as there is a prompt. An earlier build has none until it's live. */
async function visit(page, url) {
  await page.addInitScript(instrument, { selector: DEFAULT_POD, clockSecondsMin: 0 });
  await page.goto(url, { waitUntil: "domcontentloaded" });
  await page.evaluate(() => document.querySelector("#still textarea") || globalThis.bench.live);

  const { output, command_s } = await runCommand(page, "kubectl get pods");
  const [{ wait_s }, prompt_s] = await page.evaluate(() => Promise.all([globalThis.bench.live, globalThis.bench.firstInput]));
  assert.match(output, /^web-.* Running/m, "the cluster has no running Pod");

  const paint_s = await page.evaluate(() => performance.getEntriesByName("first-contentful-paint")[0]?.startTime / 1000);
  return { paint_s, prompt_s, wait_s, command_s };
}

/** Enters the commands of `WORK`, waits until the run is saved, and returns its virtual seconds. */
export async function work(page, url) {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openLive(page, url);

  for (const [index, line] of WORK.entries()) {
    const dueSeconds = ((index + 1) * WORK_SECONDS) / WORK.length;
    await page.evaluate((seconds) => globalThis.bench.fastForward(seconds), dueSeconds);
    await runCommand(page, line);
  }

  await autosaved(page, WORK.at(-1));
  return clock(page);
}

/**
 * Navigates to `url`, and waits until a cluster is drawn, `selector` matches and the clock has reached `clockSecondsMin`.
 * @param {Page} page
 * @param {string} url
 * @returns {Promise<{ wait_s: number, clockSeconds: number }>} The time since navigation, and the cluster's time.
 */
export async function openLive(page, url, { selector = DEFAULT_POD, clockSecondsMin = 0 } = {}) {
  await page.addInitScript(instrument, { selector, clockSecondsMin });
  await page.goto(url, { waitUntil: "commit" });
  return page.evaluate(() => globalThis.bench.live);
}

/**
 * Runs a command in the terminal, and fails if the command does.
 * @param {Page} page
 * @param {string} line
 * @returns {Promise<{ output: string, command_s: number }>} The output, and the time from navigation to its frame.
 */
export async function runCommand(page, line) {
  // Playwright's locators wait for several frames, which would count as the page's time.
  const focus = () => {
    globalThis.bench.answer = Promise.withResolvers();
    const prompt = document.querySelector("#still textarea") ?? document.querySelector("#command");
    prompt?.focus();
    return document.activeElement === prompt;
  };
  while (!(await page.evaluate(focus))) await openTerminal(page);
  await page.keyboard.insertText(line);
  await page.keyboard.press("Enter");

  const { code, ...answer } = await page.evaluate(() => globalThis.bench.answer.promise);
  assert.equal(code, 0, `\`${line}\` failed: ${answer.output}`);
  return answer;
}

/** Runs in the page before its scripts, and defines `bench`. Taking the times there leaves out Playwright's delays. */
function instrument({ selector, clockSecondsMin }) {
  if (window !== top) return;

  const seconds = () => performance.now() / 1000;
  const clockText = () => document.querySelector("output.time")?.textContent ?? "";
  const clockSeconds = () => clockText().split(":").reduce((sum, part) => sum * 60 + Number(part), 0);
  const until = async (condition) => {
    while (!condition()) await new Promise(requestAnimationFrame);
  };

  let output = "";
  const onMessage = ({ data }) => {
    const { text = "", code } = data.Terminal?.Printed ?? {};
    output += text;
    if (Number.isInteger(code)) requestAnimationFrame(() => globalThis.bench.answer.resolve({ output, code, command_s: seconds() }));
  };

  let simulator;
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = new Proxy(postMessage, {
    apply(target, worker, args) {
      if (args[0].Subscribe) simulator = worker;
      if (args[0].Terminal?.Run) {
        output = "";
        worker.addEventListener("message", onMessage);
      }
      return target.apply(worker, args);
    },
  });

  const isDrawn = () => !document.querySelector("#still") && document.querySelector("[role=treeitem], .present .drawing text");
  const isLive = () => isDrawn() && document.querySelector(selector) && clockSeconds() >= clockSecondsMin;
  globalThis.bench = {
    live: until(isLive).then(() => ({ wait_s: seconds(), clockSeconds: clockSeconds() })),
    firstInput: new Promise((resolve) => addEventListener("input", () => resolve(seconds()), { capture: true, once: true })),
    fastForward(dueSeconds) {
      const micros = Math.round((dueSeconds - clockSeconds()) * 1e6);
      // A temporary speed ends only between time slices, so at maximum speed a fast build would overshoot by minutes.
      if (micros > 0) simulator.postMessage({ Clock: { SpeedFor: [{ Times: 1000 }, micros] } });
      return until(() => clockSeconds() >= dueSeconds);
    },
  };
}

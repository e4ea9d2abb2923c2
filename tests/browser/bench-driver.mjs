// node tests/browser/bench-driver.mjs URL [BINARY]
// The browser side of `cargo xtask bench --against`. Reads one JSON job per line and prints one JSON result per line.
// A simulator job gets a new worker, with no diagram attached. It sends only messages that older builds know too.

import { createInterface } from "node:readline";
import { openManifest, rolloutFrameRate, typingDelay } from "./bench-frames.mjs";
import { Build, WAITS } from "./bench-waits.mjs";
import { close, open } from "./harness.mjs";
import { SCENE_BENCHMARKS } from "./scene-bench.mjs";

/**
 * Runs a job in the page.
 * @param {{ kind: "scale" | "scenario" | "resilience" } & Record<string, any>} job
 * @returns {Promise<object>}
 */
async function runJob(job) {
  const worker = globalThis.orreryWorker(true);
  const seconds = () => performance.now() / 1000;
  let timer;

  /**
   * Sends commands, and waits until `pick` returns a truthy value for a message.
   * @template T
   * @param {object[]} commands
   * @param {(message: any) => T} pick
   * @param {number} [secondsMax] The timeout.
   * @returns {Promise<T>}
   */
  const request = (commands, pick, secondsMax = 900) =>
    new Promise((resolve, reject) => {
      clearTimeout(timer);
      timer = setTimeout(() => reject(new Error(`the worker didn't finish within ${secondsMax} s`)), secondsMax * 1000);
      worker.onerror = ({ message }) => reject(new Error(message));
      worker.onmessage = ({ data }) => {
        const error = data.Crashed?.message ?? data.Refused?.reason;
        if (error) return reject(new Error(error));
        const picked = pick(data);
        if (picked) resolve(picked);
      };
      for (const command of commands) worker.postMessage(command);
    });

  async function scale({ nodes, pods }) {
    return JSON.parse(await request([{ Boot: { start: { Bench: { nodes, pods } } } }], (message) => message.Bench?.json));
  }

  /** Runs a scenario. A terminal command prints a marker at the end of each phase. */
  async function scenario({ file, startupSeconds, phaseSeconds, statusCommand, seeks }) {
    const line = `sleep ${startupSeconds}; echo @; sleep ${phaseSeconds}; echo @; sleep 1; ${statusCommand}`;
    // Older history has fewer checkpoints, so before seeks, a faster build must not run further past the phase.
    const Speed = seeks > 0 ? { Times: 50 } : "Max";
    const commands = [{ Boot: { start: { File: file } } }, { Terminal: { Run: { id: 1, line } } }, { Clock: { Speed } }];
    const times = [seconds()];
    let output = "";
    await request(commands, (message) => {
      const { text = "", code } = message.Terminal?.Printed ?? {};
      times.push(...(text.match(/@/g) ?? []).map(seconds));
      output += text;
      return Number.isInteger(code);
    });
    worker.postMessage({ Clock: "Pause" });
    const seek_s = seeks > 0 ? await seek(seeks, startupSeconds, phaseSeconds) : undefined;
    return { startup_s: times[1] - times[0], phase_s: times[2] - times[1], seek_s, status: output.split("@\n").at(-1) };
  }

  /** Returns the mean time of a seek within the phase. Steps of the golden ratio spread the moments evenly, in no order. */
  async function seek(count, startupSeconds, phaseSeconds) {
    const begun = seconds();
    for (let number = 1; number <= count; number++) {
      const at = Math.round((startupSeconds + ((number * 0.618034) % 1) * phaseSeconds) * 1e6);
      const look = await request([{ Time: { Go: { at } } }], ({ Time }) => Time?.Look?.progress === undefined && Time?.Look, 60);
      if (look.at !== at) throw new Error(`a seek to ${at} µs ended at ${look.at} µs`);
    }
    return (seconds() - begun) / count;
  }

  /** Opens a file in the editor. The workers of earlier releases have no files, and read the command's `file` instead. */
  async function openInEditor(name, text) {
    let hasFiles = false;
    await request([{ Boot: { start: "Default" } }], (message) => {
      hasFiles ||= Boolean(message.Files);
      return message.Terminal?.Prompt;
    });

    // The terminal answers after the cluster has started and the file is open.
    const commands = hasFiles ? [{ Files: { Add: { name, text } } }] : [];
    await request([...commands, { Terminal: { Run: { id: 1, line: "ls" } } }], (message) => message.Terminal?.Printed, 60);
  }

  async function resilience({ manifests }) {
    await openInEditor("app.yaml", manifests);

    const command = { Resilience: { action: "test-file", fields: [], file: ["app.yaml", manifests] } };
    const isRunning = (view) => view.some((part) => part.includes("<progress"));
    const begun = seconds();
    try {
      const first = await request([command], (message) => message.Resilience?.View);
      if (!isRunning(first)) throw new Error("the resilience test didn't start");
    } catch (error) {
      if (error.message.includes("unknown variant `Resilience`")) return {};
      throw error;
    }
    await request([], ({ Resilience }) => Resilience?.View && !isRunning(Resilience.View));
    return { seconds: seconds() - begun };
  }

  try {
    await request([], (message) => message.Loaded, 60);
    // The worker's later modules arrive just after it has loaded.
    await new Promise((resolve) => setTimeout(resolve, 100));
    return await { scale, scenario, resilience }[job.kind](job);
  } finally {
    worker.terminate();
  }
}

/** Opens the page in which simulator jobs run. */
async function openHost(url) {
  // With `?bench`, the page runs no cluster of its own.
  const { page } = await open("", { url: `${url}?bench=1/1` });
  await page.waitForFunction(() => globalThis.__bench !== undefined);
  // Keeps the page's own drawing out of the measurements.
  await page.evaluate(() => (document.documentElement.style.display = "none"));
  // A first job gives the page time to load and compile the rest of its code.
  await page.evaluate(runJob, { kind: "scale", nodes: 1, pods: 1 });
  return page;
}

const build = new Build(...process.argv.slice(2));
let host;

async function dispatch(job) {
  if (job.kind === "prepare" && job.needsHost) {
    host ??= await openHost(build.url);
    return {};
  }
  if (job.kind === "prepare") {
    await host?.context().close();
    host = undefined;
    return {};
  }

  if (job.kind === "frames") return rolloutFrameRate(build.url, job.slowdown);
  if (job.kind === "manifest-frames") return rolloutFrameRate(`${build.url}?show=deployment`, job.slowdown, openManifest);
  if (job.kind === "typing") return typingDelay(build.url, job.slowdown);
  const visit = WAITS[job.kind] ?? SCENE_BENCHMARKS[job.kind];
  return visit ? visit(build, job.slowdown) : host.evaluate(runJob, job);
}

for await (const line of createInterface({ input: process.stdin })) {
  const result = await dispatch(JSON.parse(line)).catch((error) => ({ error: error.message.split("\n")[0] }));
  console.log(JSON.stringify(result));
}
await build.close();
await close();

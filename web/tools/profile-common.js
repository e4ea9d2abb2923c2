// @ts-check
// node profile-common.js FOLDER
// Plays the lecture, and writes the worker functions that it calls to FOLDER/scenes.txt. Then does what other visitors commonly do
// in their first seconds, for FOLDER/common.txt.
// FOLDER is as for rehearse.js, with the lazily loaded files in `late/`. Anything else works too, but on a first visit
// it waits for the worker's last module.
// Engines don't inline calls between modules, so this also adds the most frequently called functions to the first module's list
// in FOLDER/called.txt. Without that, a large cluster starts about 15% more slowly.

import { appendFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const COMMANDS = [
  "help",
  "ls",
  "kubectl",
  "kubectl version",
  "kubectl cluster-info",
  "kubectl get pods",
  "kubectl get pods -A -o wide --show-labels",
  "kubectl get nodes,namespaces,events,endpointslices,configmaps -o wide",
  "kubectl get all",
  "kubectl get deployment web -o yaml",
  "kubectl get pods -o name | grep web",
  "kubectl get pod missing",
  "kubectl describe pods,deployments,services,nodes",
  "kubectl logs deployment/web --tail=5",
  "kubectl run try --image=nginx",
  "kubectl create deployment api --image=nginx",
  "kubectl expose deployment api --port=80",
  "kubectl scale deployment web --replicas=5",
  "kubectl set image deployment/api nginx=nginx:1.28",
  "kubectl rollout status deployment api",
  "kubectl delete pods -l app=api",
];
const VIEWS = [
  "Shelf", "Dense", "Pod", "Labels", "Deployment", "DaemonSet", "StatefulSet", "Autoscaler", "Service", "Ingress", "Storage",
  "ConfigMap", "Secret", "Job", "CronJob", "Namespace", "Reach", "Race", "Rights", "Application", "Cluster",
];
const OBJECTS = ["node/node-1", "deployment/default/web", "service/default/web", "part/kube-apiserver"];
const MANIFEST = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: own\nspec:\n  containers:\n  - name: web\n    image: nginx\n";
const STARTER = readFileSync(new URL("../../crates/page/session/src/workspace/starter.yaml", import.meta.url), "utf8");
const NO_FILES = { editor: { tabs: [], front: "", drafts: [] }, folders: [], downloads: [], legacy_files: [] };
/** The tracks whose lessons and incidents are opened. */
const TRACKS = ["fundamentals", "workloads", "networking"];
/** The number of calls during all of this from which a function counts as hot. */
const HOT_CALLS_MIN = 50_000;
const BENCH = { nodes: 100, pods: 1_000 };
const BENCH_CLOCK_READ_MS = 200;
const WAIT_MS = 4_000;
const SCENE_SPEED = 4;
/** How often a step may need `WAIT_MS` more, or another hop of Follow. */
const STEP_TURNS_MAX = 100;
/** The virtual time until the Pods of a failed node have been replaced. */
const EVICTION_US = 370_000_000;

const [folder] = process.argv.slice(2);
const module = new WebAssembly.Module(readFileSync(join(folder, "instrumented.wasm")));
/** @type {Record<string, any>[]} The exports of each instance. */
const workers = [];
let startedCount = 0;
let nowMs = 0;
/** The time that passes whenever the worker reads the clock. */
let clockReadMs = 0.1;
/** @type {{ dueMs: number, tick: () => void } | undefined} The worker ignores all but its latest timer. */
let timer;
/** @type {any[]} The messages that haven't been handled yet. */
const inbox = [];
/** @type {Record<string, any>} The latest message of each kind. */
const latest = {};
/** @type {{ program: unknown, words: string[] }[]} The handles that diagrams have shown since this list was last emptied. */
const handles = [];

/** @param {() => void} tick */
function schedule(tick, delayMs = 0) {
  timer = { dueMs: nowMs + delayMs, tick };
  return 0;
}

/** @type {Record<string, unknown>} */
const scope = {
  performance: { now: () => (nowMs += clockReadMs) },
  setTimeout: schedule,
  postMessage: (/** @type {unknown} */ message) => inbox.push(message),
  MessageChannel: class {
    port1 = { postMessage: (/** @type {unknown} */ data) => schedule(() => this.port2.onmessage({ data })) };
    /** @type {any} */
    port2 = {};
  },
  late(/** @type {string} */ name) {
    const file = join(folder, "late", name);
    return existsSync(file) ? readFileSync(file, "utf8") : undefined;
  },
};

/** @param {object} command */
function post(command) {
  /** @type {any} */ (globalThis).onmessage({ data: command });
}

/** Answers the worker's messages as the page does. */
function handleMessages() {
  while (inbox.length > 0) {
    const message = inbox.shift();
    if (message.Crashed || message.Refused) throw new Error(message.Crashed?.message ?? message.Refused.reason);

    Object.assign(latest, message, message.Time, message.Files, message.Scene);
    if (message.Ready) delete latest.Status;
    for (const { ops } of message.Frame?.views ?? []) handles.push(...ops.flatMap((/** @type {any} */ op) => op.Upsert?.handles ?? []));
    if (message.Frame) post({ Ack: { seq: message.Frame.seq } });
    if (message.Files?.Load !== undefined) restoreFiles(message.Files.Load);
  }
}

/** @param {number} runNumber */
function restoreFiles(runNumber) {
  post({ Files: { Restore: [runNumber, { ...NO_FILES, editor: latest.StoreEditor ?? NO_FILES.editor }] } });
}

/**
 * Sends a command, and lets the worker run for a while.
 * @param {object} command
 */
function send(command) {
  const endMs = nowMs + WAIT_MS;
  post(command);
  handleMessages();

  while (timer && timer.dueMs < endMs) {
    const { dueMs, tick } = timer;
    timer = undefined;
    nowMs = Math.max(nowMs, dueMs);
    tick();
    handleMessages();
  }
}

/** @param {string} view */
function subscription(view) {
  return { view, grid_options: { colour: "Status", group: "Zone" } };
}

/** @param {object | string} start */
async function openInNewWorker(start) {
  // The bindings keep their instance, so each worker imports its own.
  const bindings = await import(`${pathToFileURL(join(folder, "worker.js"))}?${startedCount++}`);
  workers.push(bindings.initSync({ module }));
  post({ Subscribe: [subscription("Cluster")] });
  send({ Boot: { start } });
}

function saveAndReload() {
  send({ Time: "Keep" });
  send({ Boot: { start: { Share: latest.Kept.fragment } } });
}

async function useDefaultCluster() {
  await openInNewWorker("Default");
  for (const view of VIEWS) send({ Subscribe: [subscription(view)] });
  for (const [id, line] of COMMANDS.entries()) send({ Terminal: { Run: { id, line } } });
  send({ Terminal: { Complete: { id: 0, line: "kubectl get po" } } });
  send({ Editor: { number: 1, ask: { Check: { text: MANIFEST } } } });
  send({ Apply: { yaml: MANIFEST } });
  send({ Translation: "view-cluster-title = Cluster" });

  for (const key of [...OBJECTS, "pod/default/try", undefined]) send({ Inspect: key });
  send({ Fault: { KillPod: "pod/default/try" } });
  for (const Clock of ["Pause", { Speed: { Times: 10 } }, "Play"]) send({ Clock });
  send({ Share: { from_start: false } });
  saveAndReload();
  await openInNewWorker({ Share: latest.Kept.fragment });
  send({ Boot: { start: "Default" } });
}

/** Takes the welcome panel's tour, and applies the editor's first file. */
async function useWelcomePanel() {
  await openInNewWorker("Default");
  send({ Inspect: "service/default/web" });
  const pod = /pod\/default\/(web-[\w-]+)/.exec(JSON.stringify(latest))?.[1];
  if (!pod) throw new Error("the default cluster has no web Pod");

  post({ Terminal: { Run: { id: 1, line: `kubectl delete pod ${pod} --wait=false` } } });
  send({ Follow: { Change: undefined } });
  for (const index of latest.Follow.stops.keys()) send({ Follow: { Go: index + 1 } });

  post({ Fault: { NodeOff: "node/node-1" } });
  send({ Clock: { SpeedFor: [{ Times: 200 }, EVICTION_US] } });

  send({ Editor: { number: 1, ask: { Check: { text: STARTER } } } });
  send({ Editor: { number: 2, ask: { Compare: { text: STARTER } } } });
  send({ Apply: { yaml: STARTER } });
  send({ Editor: { number: 3, ask: { Compare: { text: STARTER } } } });
  send({ Time: "Keep" });

  // If a visitor leaves the first run early, its files arrive during the next one.
  openLesson(latest.Ready.lessons[0].name);
  restoreFiles(1);
}

/** Plays every step of the lecture, and presses each kind of handle once. */
async function useLecture() {
  await openInNewWorker({ Share: "#scene/1" });
  const pressed = new Set();

  for (const [scene, { steps }] of latest.Outline.entries()) {
    for (const step of steps.keys()) playStep({ scene, step });

    handles.length = 0;
    send({ Scene: { Restore: { scene, step: 0 } } });
    for (const { program, words } of handles.splice(0)) {
      const kind = words.slice(0, 2).join(" ").split("/")[0];
      if (program !== "Kubectl" || words[0] === "edit" || pressed.has(kind)) continue;
      pressed.add(kind);
      send({ Terminal: { Run: { id: 1, line: `kubectl '${words.join("' '")}'` } } });
    }
  }

  // The first command of most visits, which then doesn't wait for the next module.
  await openInNewWorker("Default");
  send({ Terminal: { Run: { id: 1, line: "kubectl get pods" } } });
  send({ Time: "Keep" });
}

/** @param {{ scene: number, step: number }} address */
function playStep(address) {
  post({ Scene: { Play: address } });
  post({ Inspect: undefined });
  send({ Clock: { Speed: { Times: SCENE_SPEED } } });

  for (let turn = 0; !latest.Status?.is_finished; turn++) {
    if (turn === STEP_TURNS_MAX) throw new Error(`step ${JSON.stringify(address)} of the lecture doesn't end`);

    const { Follow: story } = latest;
    if (story) post({ Subscribe: [subscription("Cluster"), subscription(story.stops[story.at].inside?.view ?? "Cluster")] });
    send(story ? { Follow: { Go: story.at + 1 } } : { Clock: "Play" });
  }
}

/** @param {string} name */
function openLesson(name) {
  delete latest.StoreEditor;
  send({ Boot: { start: { Share: `#lesson/${name}` } } });
  send({ Subscribe: [subscription("Cluster"), latest.Lesson.show ?? latest.Ready.show].filter(Boolean) });
  send({ Terminal: { Run: { id: 0, line: "kubectl get pods" } } });
  saveAndReload();
}

/**
 * Returns the indices of the functions that these workers have called at least `callsMin` times.
 * @param {Record<string, any>[]} instances
 * @param {number} callsMin
 */
function functionsCalled(instances, callsMin) {
  const calls = (/** @type {string} */ name) => instances.reduce((sum, counters) => sum + (counters[name].value >>> 0), 0);
  const names = Object.keys(instances[0]).filter((name) => name.startsWith("called ") && calls(name) >= callsMin);
  return names.map((name) => name.slice("called ".length));
}

for (const [name, value] of Object.entries(scope)) Object.defineProperty(globalThis, name, { value, configurable: true });

await useLecture();
// The lecture's clusters are small, so its calls don't count toward the hot functions.
writeFileSync(join(folder, "scenes.txt"), functionsCalled(workers.splice(0), 1).join("\n"));

await useWelcomePanel();
await useDefaultCluster();
const lesson = `lesson/${latest.Ready.lessons[0].name}`;
await openInNewWorker({ Share: `#${lesson}` });
send({ Class: { Outline: lesson } });
send({ Boot: { start: { Pupil: { lesson, name: "Student 1" } } } });
for (const { name, track } of latest.Ready.lessons) {
  if (TRACKS.includes(track)) openLesson(name);
}

const commonWorkers = [...workers];
writeFileSync(join(folder, "common.txt"), functionsCalled(commonWorkers, 1).join("\n"));

// The benchmark repeats its work for a fixed time.
clockReadMs = BENCH_CLOCK_READ_MS;
await openInNewWorker({ Bench: BENCH });
const hot = [...functionsCalled(workers.slice(-1), BENCH.pods / 2), ...functionsCalled(commonWorkers, HOT_CALLS_MIN)];
appendFileSync(join(folder, "called.txt"), `\n${hot.join("\n")}`);

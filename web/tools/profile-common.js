// @ts-check
// node profile-common.js FOLDER SHARD SHARDS
// Plays each scene and story, and does what other visitors commonly do in their first seconds. Writes the worker functions that each visit calls
// to FOLDER/profile-SHARD.json. SHARDS processes share the visits, and SHARD counts from 0.
// FOLDER is as for rehearse.js, with the lazily loaded files in `late/`. Anything else works too, but on a first visit
// it waits for the modules that it calls.

import { existsSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { visitWithRandomTiming } from "./random-timing.js";
import { EVICTION_US, SCENES, exploreScene } from "./scene-visit.js";
import { STORIES, StoryReader } from "./story-visit.js";
import { VirtualWorker, bundle } from "./virtual-worker.js";
import { FAST_MS, SLOW_MS, Visitor, WAIT_MS, subscription } from "./visitor.js";

/** @typedef {import("./group-functions.js").Profile} Profile */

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
/** The commands that the terminal's welcome offers. */
const OFFERS = Array.from(readFileSync(new URL("../loader/welcome.html", import.meta.url), "utf8").matchAll(/<button.*>(.+)<\/button>/g), (match) => match[1]);
/** The tracks whose lessons and incidents are opened. Every lesson waits for what the first track needs. */
const TRACKS = ["fundamentals", "workloads", "networking"];
/** The number of calls during all of this from which a function counts as hot. */
const HOT_CALLS_MIN = 50_000;
const BENCH = { nodes: 100, pods: 1_000 };
const BENCH_CLOCK_READ_MS = 200;
/** The paces at which a scene is interrupted. */
const SLOW_CLOCK_READS_MS = [4, SLOW_MS, 128];
/** How many visits with random timing the playground and a lesson get. About one in 50 drains a Pod during a request. */
const RANDOM_PLAYGROUNDS = 150, RANDOM_LESSONS = 30;
const EXAMPLES = new URL("../../content/examples/", import.meta.url);
/** Every link waits for what these examples need. The code for the others downloads next. */
const TYPICAL_EXAMPLES = ["cluster", "pod", "labels", "deployment", "service", "ingress", "configmap", "storage", "job", "application"];

const [folder, shard, shards] = process.argv.slice(2);
const [coldModule, snapshotModule] = ["instrumented-cold.wasm", "instrumented.wasm"].map((name) => {
  return new WebAssembly.Module(readFileSync(join(folder, name)));
});
const script = bundle(join(folder, "worker.js"));
const texts = readFileSync(join(folder, "texts.txt"), "utf8");
const counters = WebAssembly.Module.exports(coldModule).map(({ name }) => name).filter((name) => name.startsWith("called "));
/** @type {Record<string, any>[]} The exports of each instance of the current profile. */
const instances = [];

/** @param {string} name */
function late(name) {
  const file = join(folder, "late", name);
  return existsSync(file) ? readFileSync(file, "utf8") : undefined;
}

/**
 * Opens a cluster in a new worker, and watches it for a while.
 * @param {object | string} start A `protocol::Start`.
 */
function arrive(start, { clockReadMs = FAST_MS, hasSnapshot = false } = {}) {
  const visitor = startWorker(clockReadMs, hasSnapshot);
  visitor.open(start);
  visitor.wait();
  return visitor;
}

/**
 * @param {number} clockReadMs
 * @param {boolean} hasSnapshot
 */
function startWorker(clockReadMs, hasSnapshot) {
  const visitor = new Visitor(new VirtualWorker(script, hasSnapshot ? { late } : { late, texts }, clockReadMs));
  instances.push(visitor.worker.exports.initSync({ module: hasSnapshot ? snapshotModule : coldModule }));
  return visitor;
}

/** Returns the indices of the functions that the current profile has called at least `callsMin` times. */
function functionsCalled(callsMin = 1) {
  const calls = (/** @type {string} */ name) => instances.reduce((sum, exports) => sum + (exports[name].value >>> 0), 0);
  return counters.filter((name) => calls(name) >= callsMin).map((name) => Number(name.slice("called ".length)));
}

/**
 * Adds visits with random timing to the current profile, and returns all functions that it has called. That ends the profile, so that only one
 * visit's memory is in use at a time.
 * @param {object | string} start A `protocol::Start`.
 * @param {string[]} lines
 * @param {number} count
 */
function finishWithRandomVisits(start, lines, count) {
  const paces = [FAST_MS, ...SLOW_CLOCK_READS_MS];
  const called = new Set(functionsCalled());
  for (let seed = 0; seed < count; seed++) {
    instances.length = 0;
    visitWithRandomTiming(startWorker(paces[seed % paces.length], start === "Default"), start, lines, seed);
    for (const index of functionsCalled()) called.add(index);
  }
  return [...called].sort((left, right) => left - right);
}

/** @param {Visitor} visitor */
function saveAndReload(visitor) {
  visitor.save();
  visitor.sendAndWait({ Boot: { start: { Share: visitor.latest.Kept.fragment } } });
}

function useDefaultCluster() {
  for (const clockReadMs of [FAST_MS, ...SLOW_CLOCK_READS_MS]) {
    arrive("Default", { clockReadMs, hasSnapshot: true }).typeWithAutosave("kubectl create deployment own --image=nginx");
  }

  const visitor = arrive("Default", { hasSnapshot: true });
  const { latest } = visitor;
  for (const view of VIEWS) visitor.sendAndWait({ Subscribe: [subscription(view)] });
  const subject = { key: "service/default/web", is_request: false };
  for (const view of VIEWS) visitor.sendAndWait({ Subscribe: [{ ...subscription(view), subject }] });
  for (const [id, line] of COMMANDS.entries()) visitor.sendAndWait({ Terminal: { Run: { id, line } } });
  visitor.sendAndWait({ Terminal: { Complete: { id: 0, line: "kubectl get po" } } });
  visitor.sendAndWait({ Editor: { number: 1, ask: { Check: { text: MANIFEST } } } });
  visitor.sendAndWait({ Apply: { yaml: MANIFEST } });
  visitor.sendAndWait({ Translation: "view-cluster-title = Cluster" });

  for (const key of [...OBJECTS, "pod/default/try", undefined]) visitor.sendAndWait({ Inspect: key });
  visitor.sendAndWait({ Fault: { KillPod: "pod/default/try" } });
  for (const Clock of ["Pause", { Speed: { Times: 10 } }, "Play"]) visitor.sendAndWait({ Clock });
  visitor.sendAndWait({ Share: { from_start: false } });
  const link = { Link: latest.Share.fragment };
  visitor.sendAndWait({ Link: { Review: { id: 1, export: link, choices: { removed: [], has_notes: false } } } });
  saveAndReload(visitor);
  for (const hasSnapshot of [true, false]) arrive({ Share: latest.Kept.fragment }, { hasSnapshot }).open("Default");
}

/** Takes the tour, and applies the editor's first file. */
function useTour() {
  const visitor = arrive("Default", { hasSnapshot: true });
  const { latest } = visitor;
  visitor.sendAndWait({ Inspect: "service/default/web" });
  const pod = /pod\/default\/(web-[\w-]+)/.exec(JSON.stringify({ ...latest, Outline: undefined }))?.[1];
  if (!pod) throw new Error("the default cluster has no web Pod");

  visitor.worker.send({ Terminal: { Run: { id: 1, line: `kubectl delete pod ${pod} --wait=false` } } });
  visitor.sendAndWait({ Follow: { Change: undefined } });
  for (const index of latest.Follow.stops.keys()) visitor.sendAndWait({ Follow: { Go: index + 1 } });

  visitor.worker.send({ Fault: { NodeOff: "node/node-1" } });
  visitor.sendAndWait({ Clock: { SpeedFor: [{ Times: 200 }, EVICTION_US] } });

  visitor.sendAndWait({ Editor: { number: 1, ask: { Check: { text: STARTER } } } });
  visitor.sendAndWait({ Editor: { number: 2, ask: { Compare: { text: STARTER } } } });
  visitor.sendAndWait({ Apply: { yaml: STARTER } });
  visitor.sendAndWait({ Editor: { number: 3, ask: { Compare: { text: STARTER } } } });
  visitor.sendAndWait({ Time: "Keep" });

  // If a visitor leaves the first run early, its files arrive during the next one.
  openLesson(visitor, latest.Ready.lessons[0].name);
  visitor.restoreFiles(1);
}

/**
 * @param {Visitor} visitor
 * @param {string} name
 */
function openLesson(visitor, name) {
  const { latest } = visitor;
  delete latest.StoreEditor;
  visitor.open({ Share: `#lesson/${name}` });
  visitor.sendAndWait({ Subscribe: [subscription("Cluster"), latest.Lesson.show ?? latest.Ready.show].filter(Boolean) });
  visitor.type("kubectl get pods");
  saveAndReload(visitor);
}

/** @returns {Profile} */
function profilePlayground() {
  // The first screen needs only the shared module. The modules of the first offered command download next.
  const visitors = [FAST_MS, SLOW_MS].map((clockReadMs) => arrive("Default", { clockReadMs, hasSnapshot: true }));
  for (const visitor of visitors) {
    visitor.typeWithAutosave(OFFERS[0]);
    visitor.save();
  }
  const start = functionsCalled();

  for (const line of OFFERS) visitors[0].typeWithAutosave(line);
  useTour();
  useDefaultCluster();
  const hot = functionsCalled(HOT_CALLS_MIN);
  return { keys: [""], start, all: finishWithRandomVisits("Default", OFFERS, RANDOM_PLAYGROUNDS), hot };
}

/** @returns {Profile} */
function profileLessons() {
  const lesson = "lesson/self-heal";
  // A returning visitor's worker starts from the stored snapshot.
  arrive({ Share: `#${lesson}` }, { hasSnapshot: true }).typeWithAutosave("kubectl get nodes");
  arrive({ Share: `#${lesson}` }, { clockReadMs: SLOW_MS }).typeWithAutosave("kubectl get nodes");
  const visitor = arrive({ Share: `#${lesson}` });
  visitor.sendAndWait({ Class: { Outline: lesson } });
  visitor.sendAndWait({ Boot: { start: { Pupil: { lesson, name: "Student 1" } } } });

  const { lessons } = visitor.latest.Ready;
  const [start] = TRACKS.map((track) => {
    for (const card of lessons) {
      if (card.track === track) openLesson(visitor, card.name);
    }
    return functionsCalled();
  });
  const hot = functionsCalled(HOT_CALLS_MIN);
  const all = finishWithRandomVisits({ Share: `#${lesson}` }, ["kubectl get nodes"], RANDOM_LESSONS);
  return { keys: ["lesson"], start, all, hot };
}

/** @returns {Profile} */
function profileLinks() {
  const author = arrive("Default");
  const linkTo = (/** @type {string} */ file) => author.linkTo(readFileSync(new URL(file, EXAMPLES), "utf8"));
  const typical = TYPICAL_EXAMPLES.map((name) => `${name}.yaml`);
  const others = readdirSync(EXAMPLES).sort().filter((file) => !typical.includes(file));
  const [typicalLinks, otherLinks] = [typical, others].map((files) => files.map(linkTo));
  instances.length = 0;

  openLinks(typicalLinks, SLOW_MS);
  const visitor = openLinks(typicalLinks, FAST_MS);
  visitor.type("kubectl get pods");
  saveAndReload(visitor);
  const start = functionsCalled();

  openLinks(otherLinks, FAST_MS);
  return { keys: ["link"], start, all: functionsCalled() };
}

/**
 * @param {string[]} links
 * @param {number} clockReadMs
 */
function openLinks([first, ...others], clockReadMs) {
  const visitor = arrive({ Share: first }, { clockReadMs });
  for (const link of others) {
    visitor.open({ Share: link });
    visitor.wait();
  }
  return visitor;
}

/**
 * The lecture's clusters are small, so its calls don't count toward the hot functions.
 * @param {number} index
 * @returns {Profile}
 */
function profileScene(index) {
  const keys = [`scene/${SCENES[index].name}`, `scene/${index + 1}`];
  const visitors = [FAST_MS, SLOW_MS].map((clockReadMs, at) => arrive({ Share: `#${keys[at]}` }, { clockReadMs }));
  const start = functionsCalled();

  visitors.forEach(exploreScene);
  for (const clockReadMs of SLOW_CLOCK_READS_MS) interruptScene(visitors[0], clockReadMs);
  return { keys, start, all: functionsCalled() };
}

/**
 * A story starts with its first goal, if its first stage has one, because the reader can press that before the cluster is live.
 * @param {import("./story-visit.js").StoryFile} story
 * @returns {Profile}
 */
function profileStory(story) {
  const link = arrive({ File: story.text }).latest.Redirected;
  instances.length = 0;

  const readers = [FAST_MS, SLOW_MS].map((clockReadMs) => new StoryReader(arrive({ Share: link }, { clockReadMs }), story, clockReadMs === FAST_MS));
  for (const reader of readers) reader.playStage();
  const start = functionsCalled();

  for (const reader of readers) reader.finish();
  return { keys: [`scene/guide-${story.name}`], start, all: functionsCalled() };
}

/**
 * Runs a command while a stage opens and while it plays. A slow device reports its progress, and makes commands wait.
 * @param {Visitor} visitor
 * @param {number} clockReadMs
 */
function interruptScene(visitor, clockReadMs) {
  const { scene } = visitor.latest.Ready.scene;
  visitor.worker.clockReadMs = clockReadMs;

  for (const delayMs of [0, WAIT_MS]) {
    visitor.worker.send({ Scene: { Play: { scene, step: 0 } } });
    visitor.wait(delayMs);
    visitor.type("kubectl delete pod web-a --wait=false");
  }
}

/** @returns {Profile} */
function profileBenchmark() {
  // The benchmark repeats its work for a fixed time.
  const visitor = new Visitor(new VirtualWorker(script, { late }, BENCH_CLOCK_READ_MS));
  instances.push(visitor.worker.exports.initSync({ module: snapshotModule }));
  visitor.sendAndWait({ Boot: { start: { Bench: BENCH } } });
  return { keys: [], start: [], all: [], hot: functionsCalled(BENCH.pods / 2) };
}

const jobs = [profilePlayground, profileLessons, profileLinks, profileBenchmark, ...SCENES.map((_, index) => () => profileScene(index))];
jobs.push(...STORIES.map((story) => () => profileStory(story)));
const profiles = jobs.filter((_, index) => index % Number(shards) === Number(shard)).map((job) => {
  instances.length = 0;
  return job();
});
writeFileSync(join(folder, `profile-${shard}.json`), JSON.stringify(profiles));

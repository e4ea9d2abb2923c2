// @ts-check
// The entry point of core.js: prepares the template that processes are copied from, and defines the engine's hooks.

import { builtin, compileBundle, links, loadBundle, noteVariable, resetPackages } from "./bundles.js";
import { exit, trackRejection } from "./exit.js";
import { installGlobals } from "./globals.js";
import { call, startup } from "./host.js";
import * as core from "./index.js";
import { beginEvent, channels, servers, settle } from "./loop.js";
import { loadImport, Module, requireFromProgram, resolveImport, runMain } from "./modules.js";
import { applyEcosystemFile, noteInstances } from "./pm2.js";
import { seedRandom } from "./random.js";
import { nearestRelease } from "./resolve.js";
import { installStackTraces } from "./stack.js";
import { timers } from "./timers.js";
import { adaptToVersion } from "./versions.js";

/** Nearly every program uses these, so they're loaded once for all processes. */
const PRELOADED_BUILTINS = ["console", "path", "fs", "os", "http"];

const { parse } = JSON;

/** @param {string} specifier `NAME@MAJOR`, from packages.json. */
function preload(specifier) {
  const [name, version] = specifier.split(/(?!^)@/);
  const release = nearestRelease(name, version);
  release.builtins?.forEach(builtin);

  process.env = new Proxy({}, { get: (_target, name) => noteVariable(String(name)) });
  if (release.readsClock) compileBundle(release.files["."]);
  else loadBundle(release.files["."]);
}

/** @param {string | undefined} zone */
function noteTimeZone(zone) {
  if (!zone || /^:?(Etc\/)?(UTC|GMT)0?$/.test(zone)) return;
  call({ op: "notice", text: `the simulator has no time zones, so the program uses UTC instead of TZ=${zone}` });
}

/** @param {import("./host.js").Message} event */
function handle(event) {
  switch (event.type) {
    case "start":
      Object.assign(startup, event, { time: Date.now() });
      seedRandom(event.seed);
      builtin("process")._start();
      adaptToVersion(event.version);
      noteInstances(event.instances);
      if (event.ecosystem !== undefined) applyEcosystemFile(event.ecosystem);
      resetPackages(process.env);
      noteTimeZone(process.env.TZ);
      return runMain();
    case "timer":
      return;
    case "signal":
      return builtin("process").emit(event.signal, event.signal, builtin("os").constants.signals[event.signal]);
    case "request":
    case "connection":
      return servers.get(event.port)?.(event);
    default:
      return channels.get(event.id ?? event.type)?.(event);
  }
}

/** @param {string} json */
function dispatch(json) {
  const event = parse(json);
  beginEvent(event.type, () => handle(event));
}

links.coreModules = { "internal/core": { ...core }, module: Module, timers };
links.requireFromProgram = requireFromProgram;
installStackTraces();
installGlobals();
Object.assign(process, { exit });
PRELOADED_BUILTINS.forEach(builtin);

const hooks = {
  __preload: preload,
  __dispatch: dispatch,
  __settle: settle,
  __rejection: trackRejection,
  __resolveModule: resolveImport,
  __loadModule: loadImport,
};
for (const [name, value] of Object.entries(hooks))
  Object.defineProperty(globalThis, name, { value, configurable: true });

// @ts-check
// Reads the ecosystem file that `pm2-runtime` is started with.
//
// Known deviations: only `script`, `args`, `cwd` and the environment count, so one process runs whatever `instances` says.
// A notice says so.

import { builtin, loadBundle } from "./bundles.js";
import { call, startup } from "./host.js";
import { limit } from "./limits.js";
import { requireFromProgram } from "./modules.js";
import { nearestRelease, readSource } from "./resolve.js";

/**
 * Replaces the main script, which is the ecosystem file, with the application that it describes.
 * @param {string} environment The value of `--env`, which may be empty.
 */
export function applyEcosystemFile(environment) {
  const file = startup.main;
  const contents = /\.ya?ml$/.test(file)
    ? loadBundle(nearestRelease("js-yaml", "4").files["."]).load(readSource(file))
    : requireFromProgram(file);

  const apps = [contents.apps ?? contents.default?.apps ?? contents].flat();
  if (apps.length !== 1) throw limit("several applications in one PM2 ecosystem file");
  const [app] = apps;
  if (app.interpreter || !/\/|\.[cm]?js$/.test(app.script)) throw limit(`starting ${app.script} with PM2`);

  noteInstances(app.instances);
  if (app.cwd) process.chdir(app.cwd);
  Object.assign(process.env, app.env, app[`env_${environment}`]);
  startup.main = builtin("path").resolve(app.script);

  const args = typeof app.args === "string" ? app.args.split(" ").filter(Boolean) : (app.args ?? []);
  process.argv = [process.execPath, startup.main, ...args];
}

/** @param {string | number | undefined} count How many instances PM2 is asked to start. */
export function noteInstances(count) {
  if (count === undefined || String(count) === "1") return;
  call({ op: "notice", text: "the simulator's PM2 runs one instance. Several would need more memory, and share no variables" });
}

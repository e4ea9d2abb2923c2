// @ts-check
// The `process` object. core.js adds `exit`.

import { EventEmitter } from "node:events";
import {
  builtin,
  call,
  channels,
  defineLazy,
  fromWire,
  keepAlive,
  monotonicMs,
  nextTick,
  startup,
  systemError,
  toWire,
} from "../core/index.js";

let startedAtMs = 0;
let umask = 0o22;

/** @param {[number, number]} [previous] */
function hrtime(previous = [0, 0]) {
  const nanoseconds = Math.round((monotonicMs() - startedAtMs) * 1e6) - previous[0] * 1e9 - previous[1];
  return [Math.floor(nanoseconds / 1e9), nanoseconds % 1e9];
}
hrtime.bigint = () => BigInt(Math.round((monotonicMs() - startedAtMs) * 1e6));

function memoryUsage() {
  const { rss, heapUsed } = call({ op: "usage" });
  return { rss, heapTotal: heapUsed, heapUsed, external: 0, arrayBuffers: 0 };
}
memoryUsage.rss = () => memoryUsage().rss;

/** @type {any} */
const process = Object.assign(new EventEmitter(), {
  [Symbol.toStringTag]: "process",
  title: "node",
  version: `v${startup.version}`,
  versions: { node: startup.version },
  release: { name: "node" },
  platform: "linux",
  arch: "x64",
  execPath: "/usr/local/bin/node",
  argv0: "node",
  argv: [],
  execArgv: [],
  env: {},
  exitCode: undefined,

  nextTick,
  hrtime,
  memoryUsage,
  uptime: () => (monotonicMs() - startedAtMs) / 1000,
  cpuUsage: (previous = { user: 0 }) => ({ user: call({ op: "usage" }).cpuMicros - previous.user, system: 0 }),
  constrainedMemory: () => startup.memoryLimit ?? 0,
  cwd: () => startup.cwd,
  getuid: () => startup.uid,
  geteuid: () => startup.uid,
  getgid: () => startup.gid,
  getegid: () => startup.gid,
  openStdin: () => process.stdin.resume(),
  abort: () => call({ op: "exit", code: 134 }),
  /** @param {string} name */
  getBuiltinModule: (name) => (builtin("module").isBuiltin(name) ? builtin(name) : undefined),
  // Libraries test for these functions, and work without them.
  binding: undefined,
  getActiveResourcesInfo: undefined,

  umask(mask = umask) {
    const previous = umask;
    umask = mask;
    return previous;
  },

  /** @param {string} directory */
  chdir(directory) {
    const path = builtin("path").resolve(directory);
    const { error, kind } = call({ op: "stat", path });
    if (kind !== "dir") throw systemError(error ?? "ENOTDIR", "chdir", { path: startup.cwd, dest: directory });
    startup.cwd = path;
  },

  /**
   * @param {number} pid
   * @param {string | number} signal
   */
  kill(pid, signal = "SIGTERM") {
    const { signals } = builtin("os").constants;
    const name = Object.keys(signals).find((name) => signals[name] === signal) ?? String(signal);
    const { error } = call({ op: "kill", pid: Number(pid), signal: name });
    if (error) throw systemError(error, "kill");
    return true;
  },

  /**
   * @param {string | Error} warning
   * @param {any} [type]
   * @param {string} [code]
   */
  emitWarning(warning, type, code) {
    const options = typeof type === "object" ? type : { type, code };
    const error =
      warning instanceof Error
        ? warning
        : Object.assign(new Error(warning), { name: options.type ?? "Warning", code: options.code });
    nextTick(() => {
      console.error(`(node:${process.pid}) ${options.code ? `[${options.code}] ` : ""}${error}`);
      process.emit("warning", error);
    });
  },

  /** Turns the template's copy into the process that the start event describes. */
  _start() {
    const { argv, execArgv, pid, ppid, version } = startup;
    const env = new Proxy(
      { ...startup.env },
      { set: (target, name, value) => Reflect.set(target, name, String(value)) },
    );
    Object.assign(process, { argv, execArgv, pid, ppid, env, version: `v${version}`, versions: { node: version } });
    startedAtMs = monotonicMs();
  },
});

/** @param {1 | 2} fd */
function createOutput(fd) {
  const stream = new (builtin("stream").Writable)({
    decodeStrings: false,
    /**
     * @param {any} chunk
     * @param {BufferEncoding} encoding
     * @param {(error?: Error) => void} done
     */
    write(chunk, encoding, done) {
      const { error } = call(toWire({ op: "write", fd }, encoding === "utf8" ? chunk : Buffer.from(chunk, encoding)));
      done(error && systemError(error, "write"));
    },
  });
  Object.defineProperty(stream, "isTTY", { get: () => startup.tty[fd] || undefined });
  return Object.assign(stream, { fd, _isStdio: true });
}

function createInput() {
  const stream = new (builtin("stream").Readable)({
    read() {
      if (channels.has("stdin")) return;
      keepAlive(stream, stream.readableFlowing !== false || stream.listenerCount("readable") > 0);
      channels.set("stdin", (event) => {
        stream.push(fromWire(event));
        if (event.end) stream.unref().push(null);
      });
      call({ op: "stdin" });
    },
  });

  /** @param {boolean} isLive */
  function setLive(isLive) {
    keepAlive(stream, isLive && !stream._readableState.ended);
    return stream;
  }
  stream.on("pause", () => setLive(false));
  stream.on("close", () => setLive(false));
  stream.on("resume", () => setLive(stream.readableFlowing));
  return Object.assign(stream, {
    fd: 0,
    isTTY: startup.tty[0] || undefined,
    ref: () => setLive(true),
    unref: () => setLive(false),
  });
}

defineLazy(process, "stdin", createInput);
defineLazy(process, "stdout", () => createOutput(1));
defineLazy(process, "stderr", () => createOutput(2));

/** @type {Set<string>} */
const handledSignals = new Set();

/**
 * @param {string | symbol} name
 * @param {boolean} isHandled
 */
function updateSignal(name, isHandled) {
  if (typeof name !== "string" || !Object.hasOwn(builtin("os").constants.signals, name)) return;
  if (name === "SIGKILL" || name === "SIGSTOP") throw systemError("EINVAL", "uv_signal_start");

  if (isHandled) handledSignals.add(name);
  else handledSignals.delete(name);
  call({ op: "signals", signals: [...handledSignals] });
}

process.on("removeListener", (/** @type {string} */ name) => updateSignal(name, process.listenerCount(name) > 0));
process.on("newListener", (/** @type {string} */ name) => updateSignal(name, true));

export default process;

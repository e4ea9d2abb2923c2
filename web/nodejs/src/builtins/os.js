// @ts-check
// The `os` module. Facts about the machine come from the simulated /proc, so they agree with the shell's tools.

import { call, limit, startup } from "../core/index.js";

const SIGNALS =
  "HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS";

/**
 * @param {string} path
 * @returns {string}
 */
function read(path) {
  const { data } = call({ op: "readFile", path });
  if (!data) throw limit(`the file ${path}`);
  return data;
}

/** @param {string} field */
const memoryBytes = (field) => parseInt(read("/proc/meminfo").split(`${field}:`)[1]) * 1024;

function cpus() {
  const processors = read("/proc/cpuinfo").match(/^processor/gm) ?? [];
  return processors.map(() => ({
    model: "Simulated CPU",
    speed: 0,
    times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 },
  }));
}

function userInfo() {
  const users = read("/etc/passwd")
    .split("\n")
    .map((line) => line.split(":"));
  const [username, , , , , homedir, shell] = users.find((fields) => fields[2] === String(startup.uid)) ?? [];
  return { uid: startup.uid, gid: startup.gid, username, homedir, shell };
}

function networkInterfaces() {
  const mac = "00:00:00:00:00:00";
  return {
    lo: [{ address: "127.0.0.1", netmask: "255.0.0.0", family: "IPv4", mac, internal: true, cidr: "127.0.0.1/8" }],
    eth0: [
      { address: startup.ip, netmask: "255.255.255.0", family: "IPv4", mac, internal: false, cidr: `${startup.ip}/24` },
    ],
  };
}

export default {
  EOL: "\n",
  devNull: "/dev/null",
  constants: { signals: Object.fromEntries(SIGNALS.split(" ").map((name, index) => [`SIG${name}`, index + 1])) },
  hostname: () => startup.hostname,
  platform: () => "linux",
  type: () => "Linux",
  arch: () => "x64",
  machine: () => "x86_64",
  endianness: () => "LE",
  release: () => read("/proc/version").split(" ")[2],
  // Pug asks while it is preloaded, before there is a user.
  homedir: () => (startup.env ? (process.env.HOME ?? userInfo().homedir) : "/"),
  tmpdir: () => process.env.TMPDIR ?? "/tmp",
  uptime: () => parseFloat(read("/proc/uptime")),
  loadavg: () => read("/proc/loadavg").split(" ", 3).map(Number),
  totalmem: () => memoryBytes("MemTotal"),
  freemem: () => memoryBytes("MemAvailable"),
  availableParallelism: () => cpus().length,
  cpus,
  userInfo,
  networkInterfaces,
};

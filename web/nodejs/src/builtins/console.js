// @ts-check
// The `console` module. Output is never colored.

import { Writable } from "node:stream";
import { format, inspect } from "node:util";
import { call, toWire } from "../core/index.js";

/** @typedef {{write(text: string): unknown}} Output */
/** @typedef {(...values: unknown[]) => void} Log */

/**
 * @param {any} options A stream, or `{stdout, stderr}`.
 * @param {Output} [errorStream]
 */
function Console(options, errorStream) {
  const stdout = options.stdout ?? options;
  const stderr = options.stderr ?? errorStream ?? stdout;
  const counts = new Map();
  const startTimes = new Map();
  let indent = "";

  /** @type {(output: Output) => Log} */
  const printTo =
    (output) =>
    (...values) => {
      const text = format(...values);
      output.write(`${indent ? text.replace(/^/gm, indent) : text}\n`);
    };
  const log = printTo(stdout);
  const error = printTo(stderr);

  /** @type {Log} */
  function group(...labels) {
    if (labels.length > 0) log(...labels);
    indent += "  ";
  }

  /** @param {unknown[]} values */
  function timeLog(label = "default", ...values) {
    if (!startTimes.has(label)) return process.emitWarning(`No such label '${label}'`);
    const seconds = process.uptime() - startTimes.get(label);
    log(
      "%s: %s",
      label,
      seconds >= 1 ? `${seconds.toFixed(3)}s` : `${Number((seconds * 1000).toFixed(3))}ms`,
      ...values,
    );
  }

  return {
    log,
    info: log,
    debug: log,
    dirxml: log,
    error,
    warn: error,
    group,
    groupCollapsed: group,
    timeLog,
    groupEnd: () => void (indent = indent.slice(2)),
    clear() {},
    /**
     * @param {unknown} value
     * @param {object} [options]
     */
    dir: (value, options) => log(inspect(value, { customInspect: false, ...options })),
    /** @type {Log} */
    trace: (...values) => error(new Error(format(...values)).stack?.replace("Error", "Trace")),
    /** @type {Log} */
    assert(condition, ...values) {
      if (!condition) error(values.length > 0 ? `Assertion failed: ${format(...values)}` : "Assertion failed");
    },
    count(label = "default") {
      counts.set(label, (counts.get(label) ?? 0) + 1);
      log(`${label}: ${counts.get(label)}`);
    },
    countReset: (label = "default") => void counts.delete(label),
    time: (label = "default") => void startTimes.set(label, process.uptime()),
    timeEnd(label = "default") {
      timeLog(label);
      startTimes.delete(label);
    },
    /**
     * @param {unknown} data
     * @param {string[]} [columns]
     */
    table: (data, columns) => log(isObject(data) ? formatTable(data, columns) : data),
  };
}

/**
 * @param {unknown} value
 * @returns {value is object}
 */
function isObject(value) {
  return typeof value === "object" && value !== null;
}

/**
 * @param {object} data
 * @param {string[]} [columns]
 */
function formatTable(data, columns) {
  const isCollection = data instanceof Map || data instanceof Set;
  const items =
    data instanceof Map ? [...data].map(([Key, Values]) => ({ Key, Values })) : isCollection ? [...data] : data;
  const entries = Object.entries(items).map(([index, row]) => ({
    index,
    row: isObject(row) ? Object(row) : { Values: row },
  }));
  const names = columns ?? [...new Set(entries.flatMap(({ row }) => Object.keys(row)))];

  /** @param {unknown} value */
  const cell = (value) => inspect(value, { depth: 0, maxArrayLength: 3, breakLength: Infinity });
  const header = [isCollection ? "(iteration index)" : "(index)", ...names];
  const rows = entries.map(({ index, row }) => [index, ...names.map((name) => (name in row ? cell(row[name]) : ""))]);
  const widths = header.map((name, column) => Math.max(name.length, ...rows.map((row) => row[column].length)));

  const rules = widths.map((width) => "─".repeat(width + 2));
  /** @param {string[]} cells */
  const line = (cells) => `│ ${cells.map((text, column) => text.padEnd(widths[column])).join(" │ ")} │`;
  return [`┌${rules.join("┬")}┐`, line(header), `├${rules.join("┼")}┤`, ...rows.map(line), `└${rules.join("┴")}┘`].join(
    "\n",
  );
}

/**
 * Bypasses the stream, which is slow, unless the program has replaced its `write` method.
 * @param {NodeJS.WriteStream & {fd: number}} stream
 * @returns {Output}
 */
function direct(stream) {
  return {
    write: (text) =>
      stream.write === Writable.prototype.write
        ? call(toWire({ op: "write", fd: stream.fd }, text))
        : stream.write(text),
  };
}

export default { ...Console(direct(process.stdout), direct(process.stderr)), Console };

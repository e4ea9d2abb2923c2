// How `web/storage/remote.js` retries, with a stand-in for `fetch` and a simulated clock.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";

const API = "https://api.github.com/repos/a/b/git/trees/c";
const RAW = "https://raw.githubusercontent.com/a/b/c/d.yaml";
const START_SECONDS = 1_000_000;
const STEP_MS = 100;

const storage = new Map();
const connection = { onLine: true };
globalThis.location = new URL("https://orrery.example/");
globalThis.document = Object.assign(new EventTarget(), { querySelector: () => null });
globalThis.sessionStorage = { getItem: (key) => storage.get(key), setItem: (key, value) => storage.set(key, value) };
Object.defineProperty(globalThis, "navigator", { value: connection });

const remote = await import("../../web/storage/remote.js");
await remote.download("https://github.com/a/b", true);

const refusal = (status, headers) => () => new Response(null, { status, headers });
const hourlyLimit = (seconds) => refusal(403, { "x-ratelimit-remaining": "0", "x-ratelimit-reset": `${START_SECONDS + seconds}` });
const success = () => new Response("text");
const networkError = () => Promise.reject(new TypeError("Failed to fetch"));

/** Answers requests with `answers` in turn, and repeats the last. `random` is the jitter. */
function mockHost(t, answers, random = 0) {
  const requests = [];
  const waits = [];
  const onWait = (wait) => waits.push(wait);
  storage.clear();
  t.mock.timers.enable({ apis: ["setTimeout", "Date"], now: START_SECONDS * 1000 });
  t.mock.method(Math, "random", () => random);
  t.mock.method(globalThis, "fetch", async (_, { cache, signal }) => {
    requests.push({ cache, at: Math.round(Date.now() / 1000 - START_SECONDS) });
    return answers[Math.min(requests.length, answers.length) - 1](signal);
  });

  const finish = async (promise) => {
    while ((await Promise.race([promise, setImmediate("pending")])) === "pending") t.mock.timers.tick(STEP_MS);
    return promise;
  };
  const get = (url, isImmutable = true) => remote.fetchFile(url, 1000, isImmutable, [], onWait);
  return { requests, waits, onWait, finish, get };
}

const times = (requests) => requests.map(({ at }) => at);
const modes = (requests) => requests.map(({ cache }) => cache);

for (const [name, url, answer, state, seconds] of [
  ["a 429 without headers", RAW, refusal(429), "throttled", 1],
  ["a 403 for a raw file", RAW, refusal(403), "throttled", 1],
  ["a 503", RAW, refusal(503), "status", 1],
  ["a refusal without a CORS header", RAW, networkError, "unanswered", 1],
  ["Retry-After in seconds", API, refusal(403, { "retry-after": "60" }), "throttled", 60],
  ["Retry-After as a date", RAW, refusal(429, { "retry-after": new Date((START_SECONDS + 9) * 1000).toUTCString() }), "throttled", 9],
  ["an hourly limit that resets soon", API, hourlyLimit(30), "limited", 30],
  ["an hourly limit that has reset", API, hourlyLimit(-30), "limited", 1],
]) {
  test(`${name} is reported, and retried without the cache`, async (t) => {
    const { requests, waits, finish, get } = mockHost(t, [answer, success]);

    assert.equal((await finish(get(url))).state, "done");
    assert.deepEqual(requests, [{ cache: "force-cache", at: 0 }, { cache: "reload", at: seconds }]);
    assert.deepEqual(waits[0], { state, host: new URL(url).host, seconds });
  });
}

test("retries back off and end, and the next attempt skips the cache", async (t) => {
  const { requests, finish, get } = mockHost(t, [...Array(7).fill(refusal(429)), success]);

  assert.deepEqual(await finish(get(RAW)), { state: "throttled", status: 429, url: RAW });
  assert.deepEqual(times(requests), [0, 1, 3, 7, 15, 31, 63]);

  assert.equal((await finish(get(RAW))).state, "done");
  assert.equal(requests.at(-1).cache, "reload");
});

test("jitter adds up to half of a wait", async (t) => {
  const { requests, finish, get } = mockHost(t, [refusal(429, { "retry-after": "20" }), success], 0.8);
  await finish(get(RAW));
  assert.deepEqual(times(requests), [0, 28]);
});

test("a long limit fails at once with its time, but never on the word of the cache", async (t) => {
  const { requests, waits, finish, get } = mockHost(t, [hourlyLimit(2500)]);

  assert.deepEqual(await finish(get(API)), { state: "limited", status: 403, seconds: 2500, url: API });
  assert.deepEqual([modes(requests), waits], [["force-cache", "reload"], []]);
});

test("a missing file and a computer that is offline cause no wait", async (t) => {
  const { requests, waits, finish, get } = mockHost(t, [refusal(404), networkError]);
  connection.onLine = false;
  t.after(() => (connection.onLine = true));

  assert.equal((await finish(get(RAW, false))).status, 404);
  assert.equal((await finish(get(RAW, false))).state, "unanswered");
  assert.deepEqual([modes(requests), waits], [["no-cache", "no-cache"], []]);
});

test("a class link keeps its query", async () => {
  for (const path of ["tree/c", "blob/c/README.md"]) {
    const { url } = await remote.download(`https://github.com/a/b/${path}?platform=kind`, true);
    assert.equal(new URL(url).search, "?platform=kind");
  }
});

test("requests to one host share a countdown", async (t) => {
  const limit = refusal(429, { "retry-after": "12" });
  const { requests, waits, finish, get } = mockHost(t, [limit, limit, success]);

  await finish(Promise.all([get(RAW), get(`${RAW}2`)]));
  assert.deepEqual(times(requests), [0, 0, 12, 12]);
  assert.deepEqual(waits.map(({ seconds }) => seconds), [12, 7, 2]);
});

test("a file that opens by address is retried until its dialog closes", async (t) => {
  const { requests, finish } = mockHost(t, [refusal(429)]);

  await finish(remote.download(RAW, true, ({ seconds }) => seconds === 2 && remote.cancel()));
  assert.deepEqual(times(requests), [0, 1]);
});

/** Sends a byte after each of the pauses, which are in seconds. */
const trickle = (...pauses) => (signal) => {
  const left = [...pauses];
  const start = (stream) => signal.addEventListener("abort", () => stream.error(signal.reason));
  const pull = async (stream) => {
    if (left.length === 0) return stream.close();
    await new Promise((resolve) => setTimeout(resolve, left.shift() * 1000));
    stream.enqueue(new Uint8Array(1));
  };
  return new Response(new ReadableStream({ start, pull }));
};

test("a download that keeps arriving has no time limit", async (t) => {
  const { requests, finish, get } = mockHost(t, [trickle(15, 15, 15, 15)]);
  assert.deepEqual([(await finish(get(RAW))).bytes.length, requests.length], [4, 1]);
});

test("a download that stalls is retried twice", async (t) => {
  const { requests, finish, get } = mockHost(t, [trickle(5, 1000)]);
  assert.equal((await finish(get(RAW))).state, "slow");
  assert.deepEqual(times(requests), [0, 26, 53]);
});

test("a built site's own file is retried after a lost connection and a 503", async (t) => {
  const { finish, get } = mockHost(t, [networkError, refusal(503), success]);
  assert.equal((await finish(get("https://orrery.example/course/lab.md", false))).state, "done");
});

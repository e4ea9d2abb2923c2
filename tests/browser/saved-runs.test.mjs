// Uses `web/storage/runs.js` at random, as the page does, while the storage fills and empties. This needs no browser.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTask } from "node:timers/promises";
import { randomStream } from "../../web/tools/random.js";

const SEEDS = process.env.ORRERY_FULL ? 2_000 : 50;
const STEPS = 60;
const KEYS = ["", "#lesson/a", "#own/1"];

/** A browser tab, with as much of IndexedDB as the module uses. A transaction waits until the test lets it run. */
class Tab {
  stores = { runs: new Map(), imported: new Map() };
  session = new Map();
  isFull = false;
  transactions = [];
  timers = [];
  /** The page's copy of `savingState`. */
  state = { unsaved: [] };

  /** Starts a new page, which has lost the previous one's memory and unfinished transactions. */
  async load() {
    await nextTask();
    const events = new EventTarget();
    const database = { transaction: () => this.#transaction() };
    const open = () => {
      const request = { result: database };
      queueMicrotask(() => request.onsuccess());
      return request;
    };
    Object.assign(this, { events, transactions: [], timers: [] });
    Object.assign(globalThis, {
      location: new URL("https://example.com/"),
      indexedDB: { open },
      sessionStorage: { getItem: (name) => this.session.get(name), setItem: (name, value) => this.session.set(name, value) },
      BroadcastChannel: class {
        postMessage() {}
      },
      addEventListener: events.addEventListener.bind(events),
      dispatchEvent: events.dispatchEvent.bind(events),
    });

    this.runs = await import(`../../web/storage/runs.js?${++loadCount}`);
    await Promise.all([this.runs.load(), this.finishWrites()]);
    this.state = this.runs.savingState();
    events.addEventListener("orrery-saving", () => (this.state = this.runs.savingState()));
  }

  #transaction() {
    const [reads, writes] = [[], []];
    const objectStore = (name) => {
      const store = this.stores[name];
      const read = (result) => {
        const request = {};
        reads.push(() => request.onsuccess({ target: { result: structuredClone(result()) } }));
        return request;
      };
      return {
        get: (id) => read(() => store.get(id)),
        getAll: () => read(() => [...store.values()]),
        getAllKeys: () => read(() => [...store.keys()]),
        put: (record) => writes.push({ store, id: record.id, record: structuredClone(record) }),
        delete: (id) => writes.push({ store, id }),
      };
    };

    const transaction = { objectStore };
    this.transactions.push(() => {
      for (const read of reads) read();
      if (this.isFull && writes.some(({ record }) => record)) return transaction.onabort();
      for (const { store, id, record } of writes) {
        if (record) store.set(id, record);
        else store.delete(id);
      }
      transaction.oncomplete();
    });
    return transaction;
  }

  async finishWrite() {
    await nextTask();
    this.transactions.shift()?.();
    await nextTask();
  }

  async finishWrites() {
    do await this.finishWrite();
    while (this.transactions.length > 0);
  }

  runTimers() {
    for (const timer of this.timers.splice(0)) timer();
  }

  asksBeforeClosing = () => !this.events.dispatchEvent(new Event("beforeunload", { cancelable: true }));
}

let loadCount = 0;

/** A user, and what they have done to each run: its text, and the names of its downloads. */
class User {
  /** @type {Map<string, {text: string, downloads: string[]}>} */
  work = new Map();
  /** The work that they have files of, as JSON. */
  files = new Map();

  /** @param {Tab} tab */
  constructor(tab) {
    this.tab = tab;
  }

  get #openWork() {
    const { id, text } = this.tab.runs.current();
    if (!this.work.has(id)) this.work.set(id, { text, downloads: [] });
    return this.work.get(id);
  }

  change(name) {
    this.#openWork.text += `${name};`;
    this.tab.runs.markChanged();
  }

  /** Has the worker answer the request for the run's text. */
  serialize() {
    const { text } = this.#openWork;
    if (text) this.tab.runs.save(text, "", text, true);
  }

  addDownload(name) {
    this.change(name);
    this.#openWork.downloads.push(name);
    this.tab.runs.saveDownloads([[name, "contents"]]);
  }

  open(key, isResumed) {
    this.serialize();
    this.tab.runs.activate(key, isResumed);
  }

  saveAsFile() {
    const { id } = this.tab.state.unsaved[0] ?? {};
    if (!id) return;
    this.tab.runs.beginDownload(id)();
    this.files.set(id, JSON.stringify(this.work.get(id)));
  }

  /** Reloads once the worker has answered. Only downloads are too large for the tab to keep. */
  async reload() {
    this.serialize();
    await this.tab.load();
    for (const [id, work] of this.work) work.downloads = this.#stored(id).downloads;
  }

  /** Deletes a run, whose write may be under way. */
  async delete() {
    const run = this.tab.runs.list("").find(({ id }) => id !== this.tab.runs.current().id);
    if (!run) return;
    this.work.delete(run.id);
    this.tab.runs.remove(run.id);
    await this.tab.finishWrites();
  }

  #stored(id) {
    const { text = "", downloadsId } = this.tab.stores.runs.get(id) ?? {};
    return { text, downloads: (this.tab.stores.imported.get(downloadsId)?.downloads ?? []).map(([name]) => name) };
  }

  check() {
    const { unsaved } = this.tab.state;
    for (const [id, work] of this.work) {
      const changes = unsaved.find((run) => run.id === id);
      if (!changes) assert.deepEqual(this.#stored(id), work, "a run counts as saved, but the database lacks some of it");
      if (changes?.isDownloaded) assert.equal(this.files.get(id), JSON.stringify(work), "a run's file lacks some of it");
    }
    const isAtRisk = unsaved.some(({ isDownloaded }) => !isDownloaded);
    assert.equal(this.tab.asksBeforeClosing(), isAtRisk);
  }
}

test("a run counts as saved only while the database has all of it, and is stored once there is room", async (t) => {
  let tab;
  t.mock.method(Date, "now", () => 1);
  // The longer timers are time limits, which this storage never reaches.
  t.mock.method(globalThis, "setTimeout", (run, delayMs) => delayMs < 10_000 && tab.timers.push(run));

  for (let seed = 1; seed <= SEEDS; seed++) {
    const random = randomStream(seed * 7_919);
    const pick = (choices) => choices[random(choices.length)];
    tab = new Tab();
    const user = new User(tab);
    await tab.load();
    tab.runs.activate("", false);

    const actions = {
      change: (name) => user.change(name),
      "add a download": (name) => user.addDownload(name),
      serialize: () => user.serialize(),
      open: () => user.open(pick(KEYS), pick([true, true, false])),
      "save as file": () => user.saveAsFile(),
      "reload or delete": () => (pick([true, false]) ? user.reload() : user.delete()),
      "fill or free": () => (tab.isFull = !tab.isFull),
      "finish a write": () => tab.finishWrite(),
      "finish all writes": () => tab.finishWrites(),
      wait: () => tab.runTimers(),
    };
    const log = [];
    try {
      for (let step = 0; step < STEPS; step++) {
        log.push(pick(Object.keys(actions)));
        await actions[log.at(-1)](`step-${step}`);
        await nextTask();
        user.check();
      }

      user.serialize();
      await tab.finishWrites();
      tab.isFull = false;
      tab.runTimers();
      await tab.finishWrites();
      user.check();
      assert.deepEqual(tab.state.unsaved, []);
      assert.deepEqual([...tab.stores.runs.keys()].filter((id) => !user.work.has(id)), [], "a deleted run is back");
    } catch (cause) {
      throw new Error(`${cause.message}\nwith seed ${seed}, after: ${log.join(", ")}`, { cause });
    }
  }
});

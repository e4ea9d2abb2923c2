// @ts-check
// Saved runs in IndexedDB. `web/src/runs/saved_runs.rs` calls the exports, which answer synchronously from a copy in memory.
//
// A tab also keeps its open run in session storage, so a reload gets that run back whatever other tabs did. Tabs take no locks,
// which plain HTTP lacks. A write checks the record's revision instead, and stores a copy if another tab has changed it.
//
// This module alone knows which runs have unsaved changes. A run is in `unsaved` from a change until a write of it has committed,
// whether or not it's still open. The page shows what `savingState` returns, and reads that again after each `orrery-saving` event.

/**
 * @typedef {object} Run
 * @property {string} id
 * @property {string} key The URL fragment that opens the run. On a class link, the student follows it.
 * @property {string} text A share link or a run file, with a line for its other branches, bookmarks and output. Empty until the run is first saved.
 * @property {string} name The name that the user gave it.
 * @property {string} title The title of its scenario.
 * @property {string} detail Its last command.
 * @property {number} savedAt Unix milliseconds.
 * @property {number} unsavedUntil The virtual time that the clock reached after the last save, or 0.
 * @property {boolean} isReplaced Whether another run has taken over its URL.
 * @property {string} revision
 * @property {EditorState} [editor] Its tabs and drafts.
 * @property {string} [foldersId] The record in the `imported` store that has its opened folders, which are too large to rewrite on each save.
 * @property {string} [downloadsId] The record in that store with the files of repositories that were read outside the terminal.
 */

/**
 * The tab's open run. `base` is the stored revision that it continues, `isAuthor` is set once this tab has saved it, and
 * `deletedAt` holds its last command when the user deleted it.
 * @typedef {Run & { base?: string, isAuthor?: boolean, deletedAt?: string }} OpenRun
 */

/**
 * @typedef {object} UnsavedChanges
 * @property {"pending" | "stalled" | "failed"} status
 * @property {number} number The number of the latest change among all of this page's.
 * @property {boolean} isSerialized Whether the run's text has that change. The worker sends it a moment later.
 * @property {boolean} isDownloaded Whether the user has a file with that change.
 */

/** @typedef {{drafts: {text: string}[]}} EditorState See `crates/model/protocol/src/files.rs`. */

/** Sites that share an origin, such as GitHub Pages projects, each get their own database. */
const NAME = `orrery:${location.protocol === "file:" ? "file" : new URL(".", location.href).pathname}`;
/** Some browsers never answer a request, which must not keep the page from starting. */
const WAIT_MS_MAX = 15_000;
/** Why a request was given up. A busy machine or another tab can cause it, so it doesn't mean that storage is unavailable. */
const TIMED_OUT = "timed out";
/** How long saves may keep timing out before the user is told. */
const STALLED_MS_MAX = 45_000;
/** The pause before a failed write is repeated. No event tells that storage has room again. */
const RETRY_MS = 3_000;
const CLASS_LINK = "#class/";
/** The IDs of stored folders consist of this, the Unix milliseconds of saving and a random part. */
const FOLDERS = "folders";
/** How long folders stay although no saved run has them. Another tab may still be about to save one. */
const UNUSED_FOLDERS_MS = 24 * 3_600_000;
/** Set in a storage area once the editor files that an earlier release left there are part of a saved run. */
const MIGRATED = `${NAME}:files-migrated`;

const randomId = () => crypto.getRandomValues(new Uint32Array(2)).join("-");
/** The prefix of the revisions that this page writes. */
const WRITER = randomId();

/** @type {Map<string, Run>} */
const runs = new Map();
/** @type {Record<string, string>} The run that this tab last had at each key. */
let visited = {};
/** @type {OpenRun | undefined} */
let open;
/** @type {Run | undefined} The run that the user asked to reopen. */
let chosen;
/** @type {Promise<IDBDatabase> | undefined} */
let connection;
let isFailing = false;
/** @type {Map<OpenRun, UnsavedChanges>} The runs that the database lacks, or lacks a change of, oldest first. */
const unsaved = new Map();
let changeCount = 0;
/** @type {number | undefined} Since when a write has waited for its outcome, in Unix milliseconds. */
let writingSince;
let isRetryScheduled = false;
/** What the page last heard about saving, as JSON. */
let reported = "";
/** @type {Map<string, object[]>} The folders that aren't in the database yet, by their ID. */
const unsavedFolders = new Map();
/** @type {Map<string, [name: string, text: string][]>} The downloads that aren't in the database yet, by their record's ID. */
const unsavedDownloads = new Map();
/** @type {OpenRun | undefined} The run that takes over the editor files of an earlier release. */
let migrating;
let hasAskedToPersist = false;
/** @type {BroadcastChannel | undefined} Tells other tabs about changes. */
let channel;

/** @type {(key: string) => Run} */
const emptyRun = (key) => ({ id: randomId(), key, text: "", name: "", title: "", detail: "", savedAt: 0, unsavedUntil: 0, isReplaced: false, revision: "" });
/** @type {(id: string) => boolean} */
const hasFolders = (id) => [...runs.values(), open].some((run) => run?.foldersId === id || run?.downloadsId === id);
const newestFirst = () => [...runs.values()].sort((a, b) => b.savedAt - a.savedAt);

/** @returns {Promise<IDBDatabase>} */
function connect() {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(NAME, 1);
    request.onupgradeneeded = () => ["runs", "imported"].forEach((store) => request.result.createObjectStore(store, { keyPath: "id" }));
    request.onsuccess = () => {
      request.result.onversionchange = () => request.result.close();
      resolve(request.result);
    };
    request.onerror = reject;
    setTimeout(reject, WAIT_MS_MAX, TIMED_OUT);
  });
}

/**
 * Runs one transaction, and resolves to its outcome. One that is slow may still commit. Unless it was committed, the next one reconnects.
 * @param {(runs: IDBObjectStore, imported: IDBObjectStore) => void} body
 * @returns {Promise<"committed" | "slow" | "failed">}
 */
async function transact(body) {
  const settled = new AbortController();
  try {
    const transaction = (await (connection ??= connect())).transaction(["runs", "imported"], "readwrite");
    await new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = reject;
      // A page in the back/forward cache can't finish its transaction, which would block every other tab.
      addEventListener("pagehide", ({ persisted }) => persisted && transaction.abort(), { signal: settled.signal });
      setTimeout(reject, WAIT_MS_MAX, TIMED_OUT);
      body(transaction.objectStore("runs"), transaction.objectStore("imported"));
    });
    isFailing = false;
    return "committed";
  } catch (reason) {
    connection = undefined;
    if (reason === TIMED_OUT) return "slow";

    isFailing = true;
    return "failed";
  } finally {
    settled.abort();
    report();
  }
}

/**
 * Replaces a stored record with the result of `change`, if there is one, and tells the other tabs.
 * @param {{ id: string }} run
 * @param {(stored: Run | undefined, imported: IDBObjectStore) => Run | undefined} change
 */
async function update(run, change) {
  /** @type {Run | undefined} */
  let record;
  const outcome = await transact((store, imported) => {
    store.get(run.id).onsuccess = ({ target }) => {
      try {
        record = change(/** @type {IDBRequest} */ (target).result, imported);
        if (record) store.put(record);
      } catch {
        store.transaction.abort();
      }
    };
  });
  if (outcome === "committed" && record) channel?.postMessage(record);
  return outcome;
}

/**
 * Changes fields that don't affect the replay, so the revision stays.
 * @param {string} id
 * @param {Partial<Run>} fields
 */
function patch(id, fields) {
  for (const run of [runs.get(id), open]) if (run?.id === id) Object.assign(run, fields);
  rememberTab();
  return update({ id }, (stored) => stored && { ...stored, ...fields });
}

/** @type {(run: OpenRun, stored: Run) => boolean} */
const isChangedElsewhere = (run, { revision }) => ![run.base, run.revision].includes(revision) && !revision.startsWith(WRITER);

/**
 * Stores a run with its files, and notes the outcome in `unsaved`.
 * @param {OpenRun} run
 */
async function write(run) {
  const contents = () => {
    const { revision, foldersId = "", downloadsId = "" } = run;
    return { revision, foldersId, downloadsId, downloads: unsavedDownloads.get(downloadsId) };
  };
  let written = contents();
  runs.set(run.id, run);
  rememberTab();

  const since = (writingSince ??= Date.now());
  const outcome = await update(run, (stored, imported) => {
    // The run may have changed while the transaction waited for its turn.
    written = contents();
    const { foldersId, downloadsId, downloads } = written;
    const folders = unsavedFolders.get(foldersId);
    if (folders) imported.put({ id: foldersId, folders });
    if (downloads) addDownloads(imported, downloadsId, downloads);
    if (stored?.id === run.id && isChangedElsewhere(run, stored)) {
      runs.set(stored.id, stored);
      visited[run.key] = run.id = randomId();
      runs.set(run.id, run);
    }
    return run.text ? run : undefined;
  });

  if (outcome !== "slow" || !run.text) writingSince = undefined;
  // The user may have deleted the run meanwhile.
  if (!run.text) return;

  const { revision, foldersId, downloadsId, downloads } = written;
  const changes = unsavedChanges(run);
  if (outcome === "committed") {
    run.base = revision;
    changes.status = "pending";
    unsavedFolders.delete(foldersId);
    if (unsavedDownloads.get(downloadsId) === downloads) unsavedDownloads.delete(downloadsId);
    if (run === migrating) finishMigration(run);
  } else if (outcome === "failed") {
    markFailed(run);
  } else {
    if (Date.now() - since >= STALLED_MS_MAX) changes.status = "stalled";
    // A later write takes over from this one.
    if (run.revision === revision) void write(run);
  }
  settle(run);
  rememberTab();
}

/**
 * Adds files to a record of downloads. A write that is repeated adds them once.
 * @param {IDBObjectStore} imported
 * @param {string} id
 * @param {[name: string, text: string][]} files
 */
function addDownloads(imported, id, files) {
  imported.get(id).onsuccess = ({ target }) => {
    const stored = /** @type {IDBRequest} */ (target).result?.downloads ?? [];
    imported.put({ id, downloads: [...new Map([...stored, ...files])] });
  };
}

/**
 * Returns a run's entry in `unsaved`, which it adds if there is none.
 * @param {OpenRun} run
 */
function unsavedChanges(run) {
  const changes = unsaved.get(run) ?? { status: "pending", number: ++changeCount, isSerialized: true, isDownloaded: false };
  unsaved.set(run, changes);
  return changes;
}

/**
 * Notes that the user has changed a run, so that an earlier download no longer has all of it.
 * @param {OpenRun} run
 */
const addChange = (run) => Object.assign(unsavedChanges(run), { number: ++changeCount, isDownloaded: false });

/**
 * Counts a run as saved if the database has all of it, and tells the page.
 * @param {OpenRun} run
 */
function settle(run) {
  const changes = unsaved.get(run);
  const isStored = !run.text || run.base === run.revision;
  if (changes?.status === "pending" && changes.isSerialized && isStored) unsaved.delete(run);
  report();
}

/**
 * Notes that a write has failed, and repeats it until it succeeds.
 * @param {OpenRun} run
 */
function markFailed(run) {
  unsavedChanges(run).status = "failed";
  report();
  if (isRetryScheduled) return;

  isRetryScheduled = true;
  setTimeout(() => {
    isRetryScheduled = false;
    for (const [run, { status }] of unsaved) if (status === "failed") void write(run);
  }, RETRY_MS);
}

/** Returns the runs with unsaved changes, and whether the last use of the database failed. */
export function savingState() {
  const describe = (/** @type {[OpenRun, UnsavedChanges]} */ [run, { status, isDownloaded }]) => ({ id: run.id, status, isDownloaded, isOpen: run === open });
  return { unsaved: [...unsaved].map(describe), isUnavailable: isFailing };
}

/** Tells the page if `savingState` has changed. */
function report() {
  const state = JSON.stringify(savingState());
  if (state === reported) return;
  reported = state;
  dispatchEvent(new Event("orrery-saving"));
}

/** Returns whether closing the tab would lose work, which it does until the write of the latest change has committed. */
const isWorkAtRisk = () => [...unsaved.values()].some(({ isDownloaded }) => !isDownloaded);

/**
 * Returns a run with its unsaved changes.
 * @param {string} id
 */
export const get = (id) => [...unsaved.keys()].find((run) => run.id === id) ?? runs.get(id);

/**
 * Returns a function to call once the user has a file of a run as it is now.
 * @param {string} id
 */
export function beginDownload(id) {
  const number = changeCount;
  return () => {
    for (const [run, changes] of unsaved) if (run.id === id && changes.number <= number) changes.isDownloaded = true;
    report();
  };
}

function rememberTab() {
  // Session storage has a quota of its own. If the open run doesn't fit, its ID in `visited` still finds what was stored of it.
  const left = [...unsaved.keys()].filter((run) => run !== open && run.text);
  for (const state of [{ visited, open, left }, { visited, open }, { visited }]) {
    try {
      return sessionStorage.setItem(NAME, JSON.stringify(state));
    } catch {
      continue;
    }
  }
}

/** Returns the runs that earlier releases kept in local storage, newest first, by their storage key. */
function legacyRuns() {
  /** @type {Map<string, Run>} */
  const found = new Map();
  const names = ["run", "run-of-link", ...Array.from({ length: 119 }, (_, at) => `run-of-link-${at + 2}`), "run-before", "run-before-of-student"];
  try {
    names.forEach((name, at) => {
      const entry = localStorage.getItem(name) ?? "";
      const [key, text = ""] = name === "run-before" ? ["", entry] : entry.split("\n");
      if (!/^#1\d+\./.test(text)) return;
      // A link ends with its checksum. The time of saving is unknown, so `savedAt` only keeps the order.
      const id = `${key} ${text.slice(-6)}`;
      found.set(name, { ...emptyRun(key), id, text, savedAt: -at, isReplaced: name.startsWith("run-before") });
    });
  } catch {
    // Local storage is disabled.
  }
  return found;
}

/** Reads all runs, and imports those of earlier releases once. They stay in local storage for other sites on this origin. */
export async function load() {
  // In a SCORM package, the student's attempt decides which run resumes.
  await Reflect.get(globalThis, "orreryLmsReady");

  const legacy = [...legacyRuns().values()];
  const outcome = await transact((store, imported) => {
    imported.getAllKeys().onsuccess = ({ target }) => {
      const known = /** @type {IDBRequest<string[]>} */ (target).result;
      for (const run of legacy.filter(({ id }) => !known.includes(id))) {
        store.put(run);
        imported.put({ id: run.id });
      }
      store.getAll().onsuccess = ({ target }) => {
        for (const run of /** @type {IDBRequest<Run[]>} */ (target).result) runs.set(run.id, run);
        for (const id of known) {
          const [kind, savedAt] = id.split(" ");
          if (kind === FOLDERS && Date.now() - Number(savedAt) > UNUSED_FOLDERS_MS && !hasFolders(id)) imported.delete(id);
        }
      };
    };
  });
  isFailing = outcome !== "committed";
  if (isFailing) for (const run of legacy) if (!runs.has(run.id)) runs.set(run.id, run);
  addEventListener("beforeunload", (event) => isWorkAtRisk() && event.preventDefault());

  /** @type {OpenRun[]} The runs that this tab left before they were stored. */
  let left = [];
  try {
    ({ visited = {}, open, left = [] } = JSON.parse(sessionStorage.getItem(NAME) ?? "{}"));
    channel = Object.assign(new BroadcastChannel(NAME), { onmessage: changedElsewhere });
  } catch {
    // Storage is disabled, so the tab starts with the newest run.
  }

  if (open) open.name = runs.get(open.id)?.name ?? open.name;
  for (const run of open?.isAuthor && open.text ? [...left, open] : left) {
    if (runs.get(run.id)?.revision === run.revision) run.base = run.revision;
    else unsavedChanges(run);
  }
  await Promise.all([...unsaved.keys()].map(write));
}

/** @param {MessageEvent<Run>} event A record that another tab has written, or only the ID of one that it has deleted. */
function changedElsewhere({ data: stored }) {
  // This tab's own changes stay in view. Their next write makes a copy if it has to.
  if ([...unsaved.keys()].some((run) => run.id === stored.id && run.base !== run.revision)) return;
  if (!stored.text) return void runs.delete(stored.id);
  runs.set(stored.id, stored);
  if (open?.id !== stored.id) return;
  if (!isChangedElsewhere(open, stored)) open.name = stored.name;
  // Another tab continues this tab's work, so keep a copy of it as it is here.
  else if (open.isAuthor) void write(open);
}

/**
 * Returns the run to restore at `key`: this tab's own, or else the newest.
 * @param {string} key
 */
export function find(key) {
  if (chosen?.key === key) return chosen;
  if (open?.key === key) return open.text && !open.isReplaced ? open : undefined;
  return runs.get(visited[key]) ?? newestFirst().find((run) => run.key === key && !run.isReplaced);
}

/**
 * Lists the runs that can be reopened from `key`, newest first. A student's runs are listed only on their class link.
 * @param {string} key
 */
export const list = (key) => newestFirst().filter((run) => run.key === key || !run.key.startsWith(CLASS_LINK));

/**
 * Returns the spelling of a student's name that has saved runs. One that differs only in case or spacing counts, unless the exact one has runs too.
 * @param {string} name
 */
export function studentNamed(name) {
  /** @type {(text: string) => string} */
  const fold = (text) => text.normalize().toLowerCase().replace(/\s+/g, " ");
  const names = newestFirst().flatMap((run) => run.key.split("\tname:").slice(1));
  return names.includes(name) ? name : names.find((known) => fold(known) === fold(name));
}

export const current = () => open;

/**
 * Makes `find` return this run for its key, and returns it.
 * @param {string} id
 */
export const choose = (id) => (chosen = runs.get(id));

/**
 * Switches the tab to the saved run at `key`, or to a new one. Returns the previous run if the user can return to it.
 * @param {string} key
 * @param {boolean} isResumed
 */
export function activate(key, isResumed) {
  const [previous, next] = [open, (isResumed && find(key)) || emptyRun(key)];
  chosen = undefined;
  if (next === previous) return undefined;
  if (previous?.key === key) patch(previous.id, { isReplaced: true });
  open = unsaved.has(next) ? next : { ...next, base: next.revision, isAuthor: false };
  visited[key] = open.id;
  if (open.isReplaced) patch(open.id, { isReplaced: false });

  // The worker has sent the last text of the previous run, whose write may still be under way.
  if (previous) {
    unsavedChanges(previous).isSerialized = true;
    settle(previous);
  }
  rememberTab();
  return previous && runs.get(previous.id);
}

/** Notes that the user has changed the open run, whose new text will follow. */
export function markChanged() {
  if (!open) return;
  addChange(open).isSerialized = false;
  report();
}

/**
 * Saves the open run's text. `isLatest` is false if the user has changed the run since the worker was asked for it.
 * @type {(text: string, title: string, detail: string, isLatest: boolean) => void}
 */
export function save(text, title, detail, isLatest) {
  if (!open) return;
  // A deleted run is saved again only after another command.
  if (open.deletedAt !== detail && open.text !== text) revise({ text, title, detail, unsavedUntil: 0 });

  const changes = unsaved.get(open);
  if (changes && isLatest) changes.isSerialized = true;
  settle(open);
}

/**
 * Saves a change of the open run's files.
 * @param {Partial<Run>} fields
 */
function reviseFiles(fields) {
  if (!open) return;
  addChange(open);
  revise(fields);
  settle(open);
}

/**
 * Saves a new revision of the open run. Its files wait for its first text.
 * @param {Partial<Run>} fields
 */
function revise(fields) {
  if (!open) return;
  Object.assign(open, fields, { revision: `${WRITER} ${randomId()}`, savedAt: Date.now(), isAuthor: true, deletedAt: undefined });
  if (open.text) void write(open);
}

/** @param {EditorState} editor */
export function saveEditor(editor) {
  reviseFiles({ editor });

  // Drafts exist nowhere else, so the browser shouldn't evict them when it runs short of space.
  if (hasAskedToPersist || editor.drafts.length === 0) return;
  hasAskedToPersist = true;
  persistSilently().catch(() => {});
}

/** Asks for persistent storage, unless that would interrupt the user with a prompt that they can't relate to anything. */
async function persistSilently() {
  // Firefox asks the user, and other browsers decide by themselves. No API tells them apart: Chromium's state is "prompt" too.
  if (navigator.userAgent.includes("Firefox/")) {
    const { state } = await navigator.permissions.query({ name: "persistent-storage" });
    if (state !== "granted") return;
  }
  await navigator.storage?.persist?.();
}

/** @param {object[]} folders */
export function saveFolders(folders) {
  const foldersId = `${FOLDERS} ${Date.now()} ${randomId()}`;
  unsavedFolders.set(foldersId, folders);
  reviseFiles({ foldersId });
}

/**
 * Adds files to the open run's downloads. They never change, so copies of a run can share the record.
 * @param {[name: string, text: string][]} files
 */
export function saveDownloads(files) {
  if (!open || files.length === 0) return;
  const id = open.downloadsId ?? `${FOLDERS} ${Date.now()} ${randomId()}`;
  unsavedDownloads.set(id, [...(unsavedDownloads.get(id) ?? []), ...files]);
  reviseFiles({ downloadsId: id });
}

/**
 * Passes the open run's `StoredFiles` to `done`.
 * @param {(files: object) => void} done
 */
export async function loadFiles(done) {
  // Earlier releases kept one set of files for all runs. It goes to Play's cluster, not into a lesson.
  migrating = open?.key === "" ? open : undefined;
  const legacy = migrating && legacyFiles();
  await readFiles(open ?? {}, (files) => done({ ...files, ...legacy }));
}

/**
 * Passes any run's `StoredFiles` to `done`.
 * @param {Partial<Run>} run
 * @param {(files: object) => void} done
 */
export async function readFiles({ editor, foldersId = "", downloadsId = "" }, done) {
  let folders = unsavedFolders.get(foldersId);
  const recent = unsavedDownloads.get(downloadsId) ?? [];
  /** @type {[name: string, text: string][] | undefined} */
  let downloads;
  if ((foldersId && !folders) || downloadsId) {
    await transact((_, imported) => {
      imported.get(foldersId).onsuccess = ({ target }) => (folders ??= /** @type {IDBRequest} */ (target).result?.folders);
      imported.get(downloadsId).onsuccess = ({ target }) => (downloads = /** @type {IDBRequest} */ (target).result?.downloads);
    });
  }
  done({ editor: editor ?? {}, folders: folders ?? [], downloads: [...new Map([...(downloads ?? []), ...recent])] });
}

/** Returns the editor files and the folder of an earlier release, unless a run has taken them over. */
function legacyFiles() {
  /** @type {(area: "localStorage" | "sessionStorage", name: string) => any} */
  const read = (area, name) => {
    try {
      return window[area].getItem(MIGRATED) ? null : JSON.parse(window[area].getItem(name) ?? "null");
    } catch {
      return null;
    }
  };

  const files = /** @type {const} */ (["localStorage", "sessionStorage"]).flatMap((area) => {
    const names = read(area, "orrery-file-names");
    return [read(area, "orrery-files")].flat().map((text, at) => [String(names?.[at] ?? ""), text]);
  });
  const folder = read("sessionStorage", "editor-folder");
  return { legacy_files: files.filter(([, text]) => text && typeof text === "string"), legacy_folder: folder?.files?.length ? folder : undefined };
}

/**
 * Stops offering the files of an earlier release once `run` is stored with them. They stay for other sites on this origin.
 * @param {OpenRun} run
 */
function finishMigration(run) {
  if (!run.editor) return;
  migrating = undefined;
  try {
    for (const area of [sessionStorage, localStorage]) if (area.getItem("orrery-files") ?? area.getItem("editor-folder")) area.setItem(MIGRATED, "true");
  } catch {
    // They're offered again, and the worker skips those that it has.
  }
}

/** @param {number} unsavedUntil */
export const markUnsaved = (unsavedUntil) => open && patch(open.id, { unsavedUntil });

/** @type {(id: string, name: string) => Promise<void>} */
export async function rename(id, name) {
  const outcome = await patch(id, { name });
  const run = open?.id === id ? open : get(id);
  if (outcome === "failed" && run?.text) markFailed(run);
}

/**
 * Makes `key` open from the start. Its runs stay in the list.
 * @param {string} key
 */
export function detach(key) {
  delete visited[key];
  for (const run of [...runs.values(), open]) if (run?.key === key) patch(run.id, { isReplaced: true });
}

/** @type {(from: string, to: string) => void} */
export function rekey(from, to) {
  for (const run of runs.values()) if (run.key === from) patch(run.id, { key: to });
}

/**
 * Gives the open run another key.
 * @param {string} key
 */
export function moveCurrent(key) {
  if (!open) return;
  delete visited[open.key];
  patch(open.id, { key });
}

/** @param {string} id */
export function remove(id) {
  const deleted = get(id);
  const { foldersId, downloadsId } = deleted ?? {};
  runs.delete(id);
  if (deleted) {
    // Without a text, a write that is under way stores nothing, and isn't repeated.
    deleted.text = "";
    unsaved.delete(deleted);
  }
  if (open?.id === id) Object.assign(open, { text: "", name: "", deletedAt: open.detail });
  report();
  rememberTab();
  for (const [name, run] of legacyRuns()) if (run.id === id) localStorage.setItem(name, "");
  void transact((store, imported) => {
    store.delete(id);
    for (const filesId of [foldersId, downloadsId]) if (filesId && !hasFolders(filesId)) imported.delete(filesId);
  }).then(() => channel?.postMessage({ id }));
}

// @ts-check
// Stands in for the page in front of a `VirtualWorker`.

/** The time that passes whenever the worker reads the clock, on a fast device and on a slow one. */
export const FAST_MS = 0.1, SLOW_MS = 32;
export const WAIT_MS = 4_000;
/** How often a visitor waits for something before that counts as a failure. */
const TURNS_MAX = 2_000;
const TURN_MS = 250;
const NO_FILES = { editor: { tabs: [], front: "", drafts: [] }, folders: [], downloads: [], legacy_files: [], legacy_folder: undefined };

/** Sends commands to a worker, and answers its messages as the page does. */
export class Visitor {
  /** @type {Record<string, any>} The latest message of each kind. */
  latest = {};
  /** @type {Map<string, Map<string, any>>} The items of each diagram that the worker has sent, by key. */
  diagrams = new Map();

  /** @param {import("./virtual-worker.js").VirtualWorker} worker */
  constructor(worker) {
    this.worker = worker;
    worker.onMessage = (message) => this.#handleMessage(message);
  }

  /**
   * Opens a cluster, and waits for its first frame.
   * @param {object | string} start A `protocol::Start`.
   */
  open(start) {
    delete this.latest.Ready;
    this.worker.send({ Boot: { start } });
    this.waitUntil(() => this.latest.Ready && this.latest.Frame, `the diagram of ${JSON.stringify(start)}`);
    this.worker.send({ Inspect: undefined });
    if (this.latest.Ready.scene) this.annotate();

    // The page takes over from a still, which shows the stage's end.
    const { scene } = this.latest.Ready;
    if (scene) {
      this.sendAndWait({ Scene: { Restore: scene } });
      this.waitUntil(() => this.latest.Status?.is_finished, `the end of ${JSON.stringify(start)}`);
    }
  }

  /** @param {object} command */
  sendAndWait(command) {
    this.worker.send(command);
    this.wait();
  }

  wait(durationMs = WAIT_MS) {
    const endMs = this.worker.nowMs + durationMs;
    this.worker.runUntil(endMs);
    this.worker.nowMs = Math.max(this.worker.nowMs, endMs);
    this.worker.viewFrames.length = 0;
  }

  /**
   * @param {() => unknown} isDone
   * @param {string} what What the visitor waits for.
   */
  waitUntil(isDone, what) {
    for (let turn = 0; !isDone(); turn++) {
      if (turn === TURNS_MAX) throw new Error(`timed out waiting for ${what}`);
      this.wait(TURN_MS);
    }
  }

  /** @param {string} line */
  type(line) {
    this.sendAndWait({ Terminal: { Run: { id: 1, line } } });
  }

  /**
   * The page saves the run as soon as a command starts, and again while its effects unfold.
   * @param {string} line
   */
  typeWithAutosave(line) {
    this.worker.send({ Terminal: { Run: { id: 1, line } } });
    for (let pauseMs = 1; pauseMs < 4 * WAIT_MS; pauseMs *= 2) {
      this.worker.send({ Time: "Keep" });
      this.wait(pauseMs);
    }
  }

  /** Sends the terminal's contents, as the page does whenever they change. */
  annotate() {
    const terminal = '$\x1fecho "a"\x1ep\x1fa\n\x1e$\x1fls\x1f0\x1f26000000\x1ep\x1fweb\x1fpod/default/web\x1eo\x1f0\x1e';
    const run = this.latest.Annotated?.[0];
    if (run !== undefined) this.worker.send({ Time: { Annotate: { run, annotations: { terminal, bookmarks: [] }, is_edit: false } } });
  }

  /** Saves the run as the page's autosave does. */
  save() {
    this.annotate();
    this.sendAndWait({ Time: "Keep" });
  }

  /** @param {number} runNumber */
  restoreFiles(runNumber) {
    this.worker.send({ Files: { Restore: [runNumber, { ...NO_FILES, editor: this.latest.StoreEditor ?? NO_FILES.editor }] } });
  }

  /**
   * Opens a scenario, and returns the fragment of a link to it.
   * @param {string} text
   * @returns {string}
   */
  linkTo(text) {
    this.open({ File: text });
    this.worker.send({ Share: { from_start: true } });
    return this.latest.Share.fragment;
  }

  /** @param {any} message */
  #handleMessage(message) {
    const { latest } = this;
    Object.assign(latest, message, message.Time, message.Files, message.Scene);

    const continued = message.Scene?.Continued;
    if (continued) latest.Ready = { ...latest.Ready, scene: continued.address, show: continued.show };
    if (message.Ready || continued) {
      for (const kind of ["Status", "Subject", "Frame"]) delete latest[kind];
      this.showSubject({ key: latest.Ready.show?.focus, is_request: false });
    }
    if (message.Subject) this.showSubject(message.Subject);
    if (message.Files?.Load !== undefined) this.restoreFiles(message.Files.Load);

    for (const { view, reset, ops } of message.Frame?.views ?? []) {
      const items = (!reset && this.diagrams.get(view)) || new Map();
      this.diagrams.set(view, items);
      for (const { Upsert, Remove } of ops) {
        if (Upsert) items.set(Upsert.key, Upsert);
        if (Remove) items.delete(Remove);
      }
    }
  }

  /**
   * Subscribes to the run's first diagram with a subject, as the page does after a step or a command.
   * @param {{ key?: string, is_request: boolean }} subject
   */
  showSubject(subject) {
    const { show } = this.latest.Ready ?? {};
    const views = [show?.view !== "Cluster" && subscription("Cluster"), show].filter(Boolean);
    this.worker.send({ Subscribe: views.map((view) => ({ ...view, subject })) });
  }
}

/** @param {string} view */
export function subscription(view) {
  return { view, grid_options: { colour: "Status", group: "Zone" } };
}

// @ts-check
// Passes the simulator's modules to its workers. A worker can fetch a missing one itself, but only one at a time.
import { here } from "./downloads.js";
import { STORY_PREFIX, keyOfHash, visitOf } from "./visit.js";

/** The modules of all of the page's workers. */
export class WorkerModules {
  /** @type {Set<Worker>} */
  #workers = new Set();
  /** The indexes of the modules that have loaded or failed. */
  #settled = new Set();

  /**
   * @param {import("./visit.js").Manifest} manifest
   * @param {import("./modules.js").ModuleLoader} loader
   * @param {import("./visit.js").Stories} [stories]
   */
  constructor(manifest, loader, stories) {
    this.stories = stories;
    this.manifest = manifest;
    this.loader = loader;
    /** @type {{ url: string, module?: WebAssembly.Module }[]} */
    this.files = manifest.modules.map(({ name }) => ({ url: here(name).href }));
  }

  /**
   * Loads modules and sends them to the running workers. Never rejects.
   * @param {number[]} indexes
   */
  async load(indexes) {
    await Promise.all(indexes.map(async (index) => {
      const module = await this.loader.load(this.manifest.modules[index]).catch(() => undefined);
      const file = this.files[index];
      this.#settled.add(index);
      if (!module || file.module) return;

      file.module = module;
      for (const worker of this.#workers) worker.postMessage({ loader: file });
    }));
  }

  /** Loads the modules that need no download. */
  async loadStored() {
    const stored = await this.loader.stored;
    await this.load([...this.files.keys()].filter((index) => stored.includes(this.manifest.modules[index].name)));
  }

  /** Loads every module, the most used ones first. Resolves to whether all have arrived. */
  async loadAll() {
    for (const key of ["lesson", "link"]) await this.load(visitOf(this.manifest, key, true).start);

    // A few at a time, so that a file that the user waits for doesn't queue behind all of them.
    const queue = this.files.keys();
    const drain = async () => {
      for (const index of queue) await this.load([index]);
    };
    await Promise.all([drain(), drain(), drain()]);
    return this.files.every(({ module }) => module);
  }

  /**
   * Starts the simulator in a worker, with the modules that have loaded.
   * @param {Worker} worker
   * @param {object} options The other fields of the first message to `worker.js`.
   */
  start(worker, options) {
    worker.postMessage({ loader: { ...options, modules: this.loader.isCompressed ? this.files : [] } });
    this.#workers.add(worker);

    const terminate = worker.terminate.bind(worker);
    worker.terminate = () => {
      this.#workers.delete(worker);
      terminate();
    };
  }

  /**
   * Holds back a command that opens another scene, stage or lesson, and those after it, until its modules have arrived.
   * @param {Worker} worker
   * @param {(key: string) => void} onVisit Gets the key of what opens.
   * @param {number[]} terminalModules What the terminal's commands wait for in the same way.
   */
  loadAheadOfCommands(worker, onVisit, terminalModules) {
    const post = worker.postMessage.bind(worker);
    let queue = Promise.resolve();
    let held = 0;
    let isInScene = false;

    worker.postMessage = (/** @type {any} */ command) => {
      const key = this.#keyOfCommand(command, isInScene);
      if (key) {
        isInScene = key.startsWith("scene/");
        onVisit(key);
      }

      // A boot needn't wait for a scene's other stages, and neither does taking over from its first still.
      const { step, stage } = command.Scene?.Restore ?? {};
      const isStart = command.Boot || (step === 0 && stage === 0);
      const needed = [...(key ? visitOf(this.manifest, key, !isStart).start : []), ...(command.Terminal ? terminalModules : [])];
      const missing = needed.filter((index) => !this.#settled.has(index));
      // The worker sends no frame until the last one is acknowledged, so that would freeze the playground's diagram.
      const mayOvertake = command.loader || (command.Ack && !isInScene);
      if (mayOvertake || (held === 0 && missing.length === 0)) return post(command);

      held++;
      queue = Promise.all([queue, this.load(missing)]).then(() => {
        held--;
        post(command);
      });
    };
  }

  /**
   * @param {any} command
   * @param {boolean} isInScene Whether a scene is open, which has downloaded only its own modules.
   */
  #keyOfCommand({ Boot, Scene }, isInScene) {
    const scene = (Scene?.Play ?? Scene?.Restore)?.scene ?? Scene?.Task;
    if (scene === undefined && !Boot) return undefined;
    const sceneKey = scene === undefined ? undefined : `scene/${scene + 1}`;
    if (sceneKey && sceneKey in this.manifest.visits) return sceneKey;

    // A story has no number of its own, so only the address names it.
    const key = keyOfHash(location.hash, this.stories);
    if (sceneKey) return key.startsWith(STORY_PREFIX) ? key : sceneKey;
    return key === "link" && !isInScene ? undefined : key;
  }
}

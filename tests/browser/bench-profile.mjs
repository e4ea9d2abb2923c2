// A Chromium profile on disk, for benchmarks. The tests' profiles are incognito, so their caches work differently.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { chromium } from "playwright-core";
import { findChromium } from "./chromium.mjs";
import { WAIT_MS_MAX } from "./clock.mjs";

const SAMPLE_MS = 150;
const SETTLE_MS_MAX = 2_000;
/** The share of a core below which the browser counts as idle. */
const IDLE_LOAD_MAX = 0.3;

/** A running browser with a temporary profile. */
export class Profile {
  #directory;
  #context;

  /** Starts a browser with an empty profile. */
  static async create() {
    const profile = new Profile();
    profile.#directory = await mkdtemp(join(tmpdir(), "orrery-profile-"));
    profile.#context = await chromium.launchPersistentContext(profile.#directory, {
      executablePath: findChromium(),
      args: ["--disable-gpu", "--disable-quic"],
      viewport: { width: 1366, height: 768 },
    });
    profile.#context.setDefaultTimeout(WAIT_MS_MAX);
    return profile;
  }

  /** Like `inTab`, in an empty profile that is deleted afterward. */
  static async once(slowdown, action) {
    const profile = await Profile.create();
    return profile.inTab(slowdown, action).finally(() => profile.close());
  }

  /**
   * Runs `action` in a new tab, and closes the tab when it ends or times out.
   * @template T
   * @param {number} slowdown The CPU slowdown of the tab's main thread. Chromium doesn't slow workers.
   * @param {(page: import("playwright-core").Page) => Promise<T>} action
   * @returns {Promise<T>}
   */
  async inTab(slowdown, action) {
    const page = await this.#context.newPage();
    const timeout = sleep(WAIT_MS_MAX, undefined, { ref: false });
    const fail = () => Promise.reject(new Error(`no result within ${WAIT_MS_MAX / 1000} s`));

    try {
      // A running service worker would keep the previous tab's process alive, and with it the compiled modules.
      const session = await this.#context.newCDPSession(page);
      await session.send("ServiceWorker.enable");
      await session.send("ServiceWorker.stopAllWorkers");
      await this.settle();

      await session.send("Emulation.setCPUThrottlingRate", { rate: slowdown });
      return await Promise.race([action(page), timeout.then(fail)]);
    } finally {
      await page.close();
    }
  }

  /** Gives the browser a limited time to finish its background work, such as its own startup. */
  async settle() {
    const session = await this.#context.browser().newBrowserCDPSession();
    const cpuMs = async () => {
      const { processInfo } = await session.send("SystemInfo.getProcessInfo");
      return processInfo.reduce((sum, { cpuTime }) => sum + 1000 * cpuTime, 0);
    };

    const deadline = Date.now() + SETTLE_MS_MAX;
    while (Date.now() < deadline) {
      const beforeMs = await cpuMs();
      await sleep(SAMPLE_MS);
      // The total drops when a process exits.
      if (Math.abs((await cpuMs()) - beforeMs) < IDLE_LOAD_MAX * SAMPLE_MS) break;
    }
    await session.detach();
  }

  /** Closes the browser and deletes the profile. */
  async close() {
    await this.#context.close();
    await rm(this.#directory, { recursive: true, force: true, maxRetries: 3 });
  }
}

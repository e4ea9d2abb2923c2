// The tab that the tests of one file take turns in.
//
// Its renderer keeps the compiled wasm code, fonts and scripts, so the application starts much faster than in a new profile.
// Each test still gets empty storage and a new document, because resending `Boot` would leave panels and settings behind.

/** A small file on the page's origin. Going there stops the application, but keeps the process and access to storage. */
const IDLE_FILE = "badge.svg";

/** Deletes everything that the application has stored. Runs in the page. */
async function clearStorage() {
  localStorage.clear();
  sessionStorage.clear();
  for (const { name } of await indexedDB.databases()) {
    await new Promise((onsuccess, onerror) => Object.assign(indexedDB.deleteDatabase(name), { onsuccess, onerror }));
  }
}

export class SharedTab {
  /** @type {import("playwright-core").Page | undefined} */
  #page;
  isInUse = false;

  get context() {
    return this.#page?.context();
  }

  /**
   * Returns the tab, with nothing left of the previous test. The caller clears `isInUse` when it's done.
   * @param {string} baseUrl
   * @param {() => Promise<import("playwright-core").BrowserContext>} newProfile Called if there is no tab, or a test has closed it.
   */
  async acquire(baseUrl, newProfile) {
    this.isInUse = true;
    if (this.#page && !this.#page.isClosed()) {
      await this.#reset(baseUrl);
    } else {
      await this.context?.close();
      this.#page = await (await newProfile()).newPage();
    }
    return this.#page;
  }

  async #reset(baseUrl) {
    const page = this.#page;
    const context = page.context();
    const otherTabs = context.pages().filter((other) => other !== page);
    await Promise.all(otherTabs.map((other) => other.close()));
    await Promise.all([page.unrouteAll(), context.unrouteAll(), context.clearPermissions(), context.setOffline(false)]);

    // The application saves as it unloads, so leave it first.
    await page.goto(baseUrl + IDLE_FILE);
    await page.evaluate(clearStorage);

    // Playwright remembers held keys and the pointer's position across documents.
    await Promise.all(["Shift", "Control", "Alt", "Meta"].map((key) => page.keyboard.up(key)));
    await page.mouse.move(0, 0);
  }
}

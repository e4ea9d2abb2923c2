// @ts-check
// The message that the page shows in a browser that can't run it.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { baseUrl, close, newProfile } from "./harness.mjs";

after(close);

/** @type {Record<string, (page: import("playwright-core").Page) => Promise<unknown>>} */
const LIMITATIONS = {
  WebAssembly: (page) => page.addInitScript(() => Reflect.deleteProperty(globalThis, "WebAssembly")),
  "the :has() selector": (page) =>
    page.route("**/page-*.css", async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replaceAll(":has(", ":unknown(") });
    }),
};

for (const [feature, remove] of Object.entries(LIMITATIONS)) {
  test(`a browser without ${feature} is told which versions work`, async () => {
    const page = await (await newProfile({ realTime: true })).newPage();
    /** @type {Error[]} */
    const errors = [];
    page.on("pageerror", (error) => errors.push(error));
    await remove(page);
    await page.goto(await baseUrl());
    await page.getByRole("alert").getByText("Firefox 121").waitFor();
    assert.deepEqual([errors, page.workers()], [[], []]);
  });
}

// Serves the page as `orrery lesson scorm` packages it.

import { baseUrl, newProfile } from "./harness.mjs";
import { ADAPTER } from "../tools/scorm-adapter.mjs";

/**
 * Creates a browser profile in which `index.html` is a SCORM package that opens the class `link`.
 * @param {string} link
 */
export async function packageProfile(link) {
  const context = await newProfile({ viewport: { width: 1366, height: 768 }, reducedMotion: "reduce" });
  const base = await baseUrl();

  await context.route(`${base}scorm.js`, (route) =>
    route.fulfill({ contentType: "text/javascript", body: ADAPTER.replace('"LESSON"', JSON.stringify(link)) }));
  await context.route(`${base}index.html`, async (route) => {
    const response = await route.fetch({ url: base });
    const start = '<script type="module"';
    const body = (await response.text()).replace(start, `<script src="./scorm.js"></script>${start}`);
    await route.fulfill({ response, body });
  });
  return context;
}

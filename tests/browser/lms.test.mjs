// A package of a teacher's own lesson, in a learning management system (LMS) that fails like Moodle.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { stubApi } from "../tools/stub-lms.mjs";
import { advance, advanceUntil } from "./clock.mjs";
import { baseUrl, close, press } from "./harness.mjs";
import { packageProfile } from "./scorm-package.mjs";

after(close);

const LINKS = readFileSync(new URL("../compat/f2b31c35/links.txt", import.meta.url), "utf8");
const [, LESSON] = /^scorm-class\s+(\S+)/m.exec(LINKS);
const ANNA = { "cmi.core.student_id": "1", "cmi.core.student_name": "Anna" };

/** Launches the package in a frame of an LMS that holds `record`, and waits for the step with this number. */
async function launch(context, record, step) {
  const page = await context.newPage();
  const url = `${await baseUrl()}lms.html`;
  const body = `<script>window.server = ${JSON.stringify({ record })}; window.API = (${stubApi})(server);</script>
    <body style="margin: 0"><iframe src="index.html" style="position: fixed; width: 100%; height: 100%; border: 0"></iframe>`;
  await page.route(url, (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(url);

  const frame = page.frameLocator("iframe");
  await frame.getByRole("img", { name: `Step ${step} of 2` }).waitFor();
  return { page, frame };
}

/** Closes the lesson, and returns the LMS's record. */
async function exit(page) {
  const record = await page.evaluate(() => (document.querySelector("iframe").remove(), globalThis.server.record));
  await page.close();
  return record;
}

test("a failed commit is shown and retried, the actions resume elsewhere, and a retake starts afresh", async () => {
  const school = await packageProfile(LESSON);
  const { page, frame } = await launch(school, ANNA, 1);
  const warning = frame.getByRole("alert").getByText("hasn't saved your latest progress");

  await page.evaluate(() => (globalThis.server.fault = "refuses"));
  await frame.locator("#command").fill("kubectl create configmap timetable --from-file=timetable.txt");
  await frame.locator("#command").press("Enter");
  await advanceUntil(page, frame.getByRole("button", { name: "Next step", disabled: false }));
  await warning.waitFor();

  // The next save is also a retry.
  await page.evaluate(() => delete globalThis.server.fault);
  await press(frame, "Next step");
  await frame.getByRole("img", { name: "Step 2 of 2" }).waitFor();
  await advance(page, 0);
  await warning.waitFor({ state: "detached" });

  const besideOpenTab = await launch(school, ANNA, 1);
  assert.equal((await exit(besideOpenTab.page))["cmi.core.score.raw"], "0");

  const record = await exit(page);
  assert.equal(record["cmi.core.score.raw"], "50");
  assert.match(record["cmi.suspend_data"], /^\d+ actions\./);

  const retake = await launch(school, ANNA, 1);
  assert.equal((await exit(retake.page))["cmi.core.score.raw"], "0");
  await school.close();

  await launch(await packageProfile(LESSON), record, 2);
});

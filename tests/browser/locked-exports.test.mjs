// The page tells the worker which lesson is locked. `session` checks every export of every task.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { autosaved, drop, keys, myCluster } from "./hands.mjs";
import { assertQuiet, close, open, press, type } from "./harness.mjs";

after(close);

const LESSON = `apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: ours, title: Our exam}
cluster: {nodes: 1}
timeline: [{at: 12s, run: kubectl label node node-1 the=cause}]
steps:
- name: task
  text: Create a ConfigMap.
  checks: [{expect: {kind: ConfigMap, metadata: {name: a}}}]
  solution: [kubectl create configmap a --from-literal=the=answer]
`;

async function signIn(link) {
  const opened = await open(link, { fresh: true });
  await opened.page.locator("#pupil").fill("Student 1");
  await opened.page.keyboard.press("Enter");
  return opened;
}

async function download(page, button) {
  const [file] = await Promise.all([page.waitForEvent("download"), button.click()]);
  await keys(page, "Escape");
  return readFileSync(await file.path(), "utf8");
}

/** Runs a command, and returns the files of Share and of All clusters. */
async function files(page) {
  await type(page, "kubectl create configmap my-work");
  await autosaved(page, "my-work");

  await press(page, "Share");
  await page.locator("#share-link").waitFor();
  await press(page, "File");
  const shared = await download(page, page.getByRole("button", { name: "Save as file" }));
  await myCluster(page, "All clusters");
  return [shared, await download(page, page.locator(".saved-runs .open").getByRole("button", { name: "Download" }))];
}

test("the files of a locked exam name their task", async () => {
  const opened = await signIn("#class/no-hints/no-solution/exam/30/exam-fix-dns");
  const { page } = opened;
  await press(page, "Start exam");
  await page.locator(".lesson .prose", { hasText: "No Pod in the cluster" }).waitFor();

  for (const file of await files(page)) {
    assert.match(file, /^# lesson exam-fix-dns@\d+~\d+$[^]*my-work/m);
    assert.doesNotMatch(file, /coredns|solution/i);
  }
  assertQuiet(opened);
});

test("a backup lacks a teacher's locked lesson, and opens on its class link", async () => {
  const lesson = execFileSync(process.env.ORRERY ?? "target/debug/orrery", ["link", "-"], { input: LESSON, encoding: "utf8" });
  const link = `#class/no-solution/${lesson.trim().slice(1)}`;
  const first = await signIn(link);
  await first.page.getByRole("button", { name: "Reset step" }).waitFor();

  const [shared, backup] = await files(first.page);
  for (const file of [shared, backup]) assert.doesNotMatch(file, /the=cause|the=answer/);
  await press(first.page, "Share");
  await first.page.getByText("The lesson is left out, because its solutions are locked.").waitFor();
  assert.equal(await first.page.getByRole("button", { name: "Class link" }).count(), 0);
  assertQuiet(first);

  const { page } = await signIn(link);
  await page.getByRole("button", { name: "Reset step" }).waitFor();
  await drop(page, { "orrery-run.txt": backup });
  await page.getByText("configmap/my-work created").waitFor();
  await page.getByRole("button", { name: "Submit" }).waitFor();
  assert.equal(await page.getByRole("button", { name: "Solution" }).count(), 0);
});

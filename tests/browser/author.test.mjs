// The lesson editor: a trainer records a lesson, assigns it and grades the submissions.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { replaceText } from "./editor-text.mjs";
import { advance, advanceUntil } from "./clock.mjs";
import { door, find, storedRun } from "./hands.mjs";
import { assertQuiet, close, open, play, press, type, violations } from "./harness.mjs";

after(close);

const CREATE = "kubectl create deployment shop --image=nginx:1.27 --replicas=2";
const EXPOSE = "kubectl expose deployment shop --port=80";
const UPDATE = "kubectl set image deployment/shop nginx=nginx:1.28";
const SERVICE = "apiVersion: v1\nkind: Service\nmetadata: {name: shop}\nspec:\n  selector: {app: shop}\n  ports: [{name: http, port: 80}]\n";

/** Applies a Deployment whose labels and container name differ from those of `kubectl create`. */
function applyShop(image) {
  const labels = { tier: "store" };
  const template = { metadata: { labels }, spec: { containers: [{ name: "server", image, ports: [{ name: "www", containerPort: 80 }] }] } };
  const spec = { replicas: 2, selector: { matchLabels: labels }, template };
  return `echo '${JSON.stringify({ apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "shop" }, spec })}' | kubectl apply -f -`;
}

const STUDENTS = [
  { name: "No work", lines: [], grade: 0 },
  { name: "Wrong values", lines: [CREATE.replace("1.27", "1.25"), EXPOSE.replace("80", "9999")], grade: 0 },
  { name: "After a typo", lines: [CREATE, `${EXPOSE} --name=shpo; kubectl delete service shpo; ${EXPOSE}`, UPDATE], grade: 3 },
  { name: "Another route", lines: [applyShop("nginx:1.27"), `${EXPOSE} --target-port=www`, applyShop("docker.io/library/nginx:1.28")], grade: 3 },
];

const suggestion = (page, name) => page.getByRole("switch", { name });
const stepPassed = (page) => advanceUntil(page, page.getByRole("button", { name: "Next step", disabled: false }).or(page.getByText("Done.", { exact: true })));
const validated = (page) => page.getByText("Ready to assign").waitFor();

async function newLesson() {
  const opened = await play("", { height: 650 });
  await press(opened.page, "Teach");
  await press(opened.page, "New lesson");
  return opened;
}

async function describeStep(page, number, title, text) {
  await page.getByText(`Recording step ${number}`).waitFor();
  await page.getByLabel("Step title").fill(title);
  await page.getByLabel("Step instructions").fill(text);
}

/** Takes the lesson as a student, and returns the submission code. */
async function submit(link, { name, lines, grade }) {
  const { page, release } = await open(link);
  await page.getByLabel("Name", { exact: true }).fill(name);
  await page.keyboard.press("Enter");
  await page.getByRole("img", { name: "Step 1 of 3" }).waitFor();

  for (const [index, line] of lines.entries()) {
    await type(page, line);
    if (index >= grade) continue;
    await stepPassed(page);
    if (index < 2) await press(page, "Next step");
  }
  await advance(page, 20);
  await press(page, "Submit");
  const code = await page.locator("#hand-in").inputValue();
  await release();
  return code;
}

async function download(page, name) {
  const started = page.waitForEvent("download");
  await page.getByLabel("Export", { exact: true }).click();
  await press(page, name);
  return readFileSync(await (await started).path());
}

async function chooseFile(page, button, file) {
  const chooser = page.waitForEvent("filechooser");
  await press(page, button);
  await (await chooser).setFiles(file);
}

test("a recorded lesson is assigned, and grades four submissions correctly", async () => {
  const trainer = await newLesson();
  const { page } = trainer;
  await describeStep(page, 1, "Run the shop", "Create a Deployment `shop` with two replicas of `nginx:1.27`.");
  await type(page, CREATE);
  await suggestion(page, "nginx:1.27").waitFor();

  await press(page, "Add step");
  await describeStep(page, 2, "Add a Service", "Write a Service `shop` for port 80.");
  await type(page, "nano svc.yaml");
  await replaceText(page.getByLabel("YAML", { exact: true }), SERVICE);
  await type(page, "kubectl apply -f svc.yaml");
  await page.getByText("svc.yaml and 1 command").waitFor();
  assert.equal(await suggestion(page, "port named http").isChecked(), false);

  await press(page, "Step 2 of 2");
  await press(page, "Add step");
  await describeStep(page, 3, "Update the image", "Change the image to `nginx:1.28`.");
  await type(page, UPDATE);
  await suggestion(page, "nginx:1.28").waitFor();

  // What the trainer tries out must not reach the students.
  await press(page, "Preview");
  await page.getByRole("img", { name: "Step 1 of 3" }).waitFor();
  await type(page, CREATE);
  await stepPassed(page);
  await press(page, "Back to the editor");
  await press(page, "Assign");
  const link = new URL(await page.locator("#class-link").inputValue()).hash;
  assertQuiet(trainer);
  await trainer.release();

  const codes = [];
  for (const student of STUDENTS) codes.push(await submit(link, student));

  const { page: grading } = await play();
  await door(grading, "Teach");
  await grading.getByLabel("Paste all submission codes here").fill(codes.join("\n\n"));
  await press(grading, "Grade submissions");
  await grading.getByText("2 of 4 completed the lesson.").waitFor();
  const rows = await grading.locator(".class-results tbody tr").allInnerTexts();
  for (const { name, grade } of STUDENTS) assert.match(rows.find((row) => row.startsWith(name)), new RegExp(`${grade} of 3`));
});

test("a draft is validated, saved, exported and opened again", async () => {
  const opened = await newLesson();
  const { page } = opened;
  await describeStep(page, 1, "Cordon", "| Node | State |\n|---|---|\n| first | cordoned |");
  await type(page, "kubectl cordon node-1");
  await suggestion(page, "node-1").click();
  await page.locator(".draft-validation").getByText("Step 1: no checks are defined").waitFor();
  assert.equal(await page.getByRole("button", { name: "Assign" }).isDisabled(), true);
  await suggestion(page, "node-1").click();

  await page.getByLabel("Step menu").click();
  await chooseFile(page, "Add image", "web/icons/icon-192.png");
  await press(page, "Add hint");
  await press(page, "Add quiz");
  await page.getByLabel("Option 2 is correct").waitFor();
  const fields = { "Hint 1": "Try cordon.", Question: "Are Pods evicted?", "Option 1": "They are", "Option 2": "They stay" };
  for (const [label, text] of Object.entries(fields)) await page.getByLabel(label, { exact: true }).fill(text);
  await page.getByLabel("Option 2 is correct").click();
  await validated(page);
  assert.deepEqual(await violations(page), []);

  await press(page, "My lesson");
  await page.getByLabel("Lesson title").fill("Keep Pods away");
  await storedRun(page, ({ title }) => title === "Keep Pods away");
  await page.reload();
  await validated(page);
  const file = await download(page, "Download lesson file (YAML)");
  assert.match(file.toString(), /name: keep-pods-away[^]*Try cordon[^]*kubectl cordon node-1[^]*answer: 1/);

  // The whole site would take seconds to compress.
  await page.route("**/files.json", (route) => route.fulfill({ json: ["index.html"] }), { times: 1 });
  assert.match((await download(page, "Download SCORM package")).toString("latin1"), /^PK[^]*imsmanifest\.xml[^]*index\.html[^]*scorm\.js/);

  await press(page, "Teach");
  await page.getByPlaceholder("Keep Pods away").waitFor();
  await chooseFile(page, "Open a lesson file", { name: "a.yaml", mimeType: "text/plain", buffer: file });
  await press(page, "Markdown");
  await page.getByRole("cell", { name: "cordoned" }).waitFor();
  await page.getByRole("img", { name: "icon-192.png" }).waitFor();
  assertQuiet(opened);
});

test("Edit lesson opens a copy of the running lesson", async () => {
  const { page } = await open("#lesson/self-heal");
  await page.locator(".lesson .task").waitFor();
  await find(page, "Edit lesson");
  await page.getByRole("switch", { checked: true }).first().waitFor();
  assert.match(page.url(), /#own\/lesson-/);

  // Another cluster must not take the draft's place in storage.
  const { key } = await storedRun(page, ({ key }) => key.startsWith("#own/lesson-"));
  await page.reload();
  await press(page, "Start fresh");
  await page.waitForURL(/#own\/\d/);
  await storedRun(page, (run) => run.key === key && run.title === "Self-healing");
});

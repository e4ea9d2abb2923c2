// @ts-check
// Colors, tables and clearing in the terminal, and in the other places that show a program's output.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { assertQuiet, close, play, press, type, violations } from "./harness.mjs";
import { storedRun } from "./hands.mjs";

after(close);

/** Prints colors alone, faint, reversed and on themselves, and then a progress bar and a link. */
const SAMPLE = String.raw`for c in 0 1 2 3 4 5 6 7 8 11 15 17 244; do printf "\e[38;5;$c""mink \e[2mdim \e[22;7mrev \e[27;48;5;$c""msame\e[m "; done
printf '\nwaiting\r\e[K\e[1;44mnode-1\e[m <b>done\n'`;

test("colored output is legible text in every theme, and survives a reload", async () => {
  const opened = await play("", { fresh: true });
  const { page } = opened;
  const output = page.locator(".terminal pre", { hasText: "<b>done" });

  await type(page, SAMPLE);
  await output.getByRole("button", { name: "node-1" }).waitFor();
  assert.equal(await output.textContent(), `${"ink dim rev same ".repeat(13)}\nnode-1 <b>done\n`);
  for (const theme of ["light", "dark", "projector"]) {
    await page.evaluate((name) => (document.documentElement.dataset.theme = name), theme);
    assert.deepEqual(await violations(page, theme === "light" ? undefined : ["color-contrast"]), [], theme);
  }

  const html = await output.innerHTML();
  await storedRun(page, ({ text }) => text.includes("node/node-1"));
  await page.reload();
  assert.equal(await output.innerHTML(), html);
  assertQuiet(opened);
});

test("a Pod's log, prompt, tables and clear work as in a terminal", async () => {
  const opened = await play();
  const { page } = opened;
  const terminal = page.locator(".terminal");

  await type(page, String.raw`kubectl run paint --image=busybox -- sh -c 'printf "\033[32mgreen\033[m\n"; sleep 999'`);
  await type(page, "kubectl wait pod/paint --for=condition=Ready && kubectl logs paint | less");
  await advanceUntil(page, page.locator(".pager pre"));
  assert.equal(await page.locator(".pager pre").textContent(), "green\n");
  await page.keyboard.press("q");

  await terminal.getByRole("button", { name: "paint", exact: true }).first().click();
  await press(page, "Logs");
  await page.locator("pre.said .styled", { hasText: /^green$/ }).waitFor();

  await type(page, "kubectl exec -it paint -- sh");
  await advanceUntil(page, page.locator(".prompt .program"));
  await type(page, String.raw`clear; seq 5; ps; printf '\033[31mName?\033[m '; read name`);
  await advanceUntil(page, page.locator(".prompt .program .styled", { hasText: "Name?" }));
  assert.match(await terminal.locator("pre").innerText(), /^1\n2\n/);
  assert.match(await terminal.locator(".table-rows").innerText(), /^ *PID/);

  await terminal.getByRole("button", { name: /earlier lines/ }).click();
  await terminal.locator("pre", { hasText: "pod/paint created" }).waitFor();
  assertQuiet(opened);
});

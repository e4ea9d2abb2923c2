// @ts-check
// The `components` benchmark of `cargo xtask bench --page`: how long each component takes to open after ten minutes of the
// default cluster, beside how long a lesson takes in the same profile.

import { WAITS, openLive } from "./bench-waits.mjs";

const RUN_SECONDS = 10 * 60;
const KEYS = [
  "part/kube-apiserver",
  "part/etcd",
  "part/kube-controller-manager",
  "part/kube-scheduler",
  "part/kubelet/node-1",
  "part/kube-proxy/node-1",
];

/**
 * Runs in the page. Clicks a component, and returns the seconds until a frame shows what it does.
 * @param {string} key
 * @returns {Promise<number>}
 */
async function timeOpening(key) {
  const nextFrame = () => new Promise(requestAnimationFrame);
  const component = () => document.querySelector(`.stage .figure[data-key="${key}"]`);
  while (!component()) await nextFrame();

  // The kubelet's diagram shows its Pods as they are, instead of playing a decision.
  const isKubelet = key.includes("/kubelet/");
  const content = isKubelet ? '.handle[aria-label^="Unplug"]' : ".drawing:is(.plays-odd, .plays-even)";

  const begunMs = performance.now();
  component()?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  while (!document.querySelector(content)) await nextFrame();
  await nextFrame();
  return (performance.now() - begunMs) / 1000;
}

/**
 * @param {import("./bench-waits.mjs").Build} build
 * @param {(what: string, result: string) => void} say
 */
export async function components(build, say) {
  const { wait_s: lessonSeconds } = await WAITS.lesson(build, 1);
  say("opening a lesson", `${lessonSeconds.toFixed(2)} s`);

  await build.inTab(1, async (/** @type {import("playwright-core").Page} */ page) => {
    await openLive(page, `${build.url}#own/10`);
    await page.evaluate(`bench.fastForward(${RUN_SECONDS})`);

    for (const key of KEYS) {
      const seconds = await page.evaluate(timeOpening, key);
      say(`opening ${key} after ten minutes`, `${seconds.toFixed(2)} s, ${(seconds / lessonSeconds).toFixed(2)} of a lesson`);
      await page.getByRole("button", { name: "Back to the cluster" }).click();
    }
  });
}

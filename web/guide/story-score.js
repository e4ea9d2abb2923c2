// @ts-check
// The buttons after a story's last goal, if that is played against the clock.
import { find } from "./figure.js";

/**
 * @param {() => void} replay Starts the goal's stage again.
 * @param {() => Promise<string>} createLink Creates the link that replays it.
 */
export function connectScore(replay, createLink) {
  const field = /** @type {HTMLInputElement} */ (find("#replay-link"));
  const status = find("#copy-status");

  find("#try-again").addEventListener("click", () => {
    field.hidden = true;
    status.textContent = "";
    replay();
  });

  find("#copy-replay").addEventListener("click", async () => {
    try {
      field.value = await createLink();
    } catch (/** @type {any} */ error) {
      status.textContent = error.message;
      return;
    }

    try {
      await navigator.clipboard.writeText(field.value);
      status.textContent = status.dataset.copied ?? "";
    } catch {
      // The browser forbids that over plain HTTP, and Safari does after the wait for the link.
      field.hidden = false;
      field.focus();
      field.select();
    }
  });
}

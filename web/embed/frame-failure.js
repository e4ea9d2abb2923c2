// @ts-check
// Explains a frame in which Orrery's page didn't start. A browser hides the reason from the page around a frame, so this
// names a cause only if it has evidence.

/** What this page's Content-Security-Policy has kept out of frames. Browsers may shorten each address to its origin. @type {string[]} */
const blockedFrames = [];

addEventListener("securitypolicyviolation", ({ effectiveDirective, disposition, blockedURI }) => {
  if (effectiveDirective === "frame-src" && disposition === "enforce") blockedFrames.push(blockedURI);
});

/**
 * Returns the message for a frame that has finished loading without a word from Orrery's page.
 * @param {URL} page The address of that page.
 */
export async function explainSilentFrame(page) {
  if (blockedFrames.some((address) => `${address}/`.startsWith(`${page.origin}/`))) {
    return `This page's Content-Security-Policy blocks the figure. Add ${page.origin} to its frame-src.`;
  }

  // Another origin's response is readable only with a CORS header.
  const response = await fetch(page, { method: "HEAD", cache: "no-store" }).catch(() => undefined);
  if (response?.status === 404) {
    return `Orrery's page isn't at ${page} (404 Not Found). Load the figure's script from a complete copy of the page.`;
  }
  if (response?.headers.get("X-Frame-Options")?.toUpperCase() === "DENY") {
    return `The server of ${page} forbids figures with "X-Frame-Options: DENY". Remove that header.`;
  }
  return (
    `Orrery's page at ${page} didn't start, and the browser doesn't say why. ` +
    "Check that this address opens, and that its server doesn't forbid frames with X-Frame-Options or frame-ancestors."
  );
}

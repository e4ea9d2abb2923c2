// @ts-check
// Slidev runs this before it mounts a deck, so each figure knows its stages when its slide counts the clicks.

export default async function defineElement() {
  // @ts-expect-error Vite defines `env`, but only where it finds exactly this expression.
  const script = new URL(`${import.meta.env.BASE_URL}orrery/embed/orrery.js`, document.baseURI);

  // The other slides still work without it, and each figure says that it's missing.
  await import(/* @vite-ignore */ script.href).catch(console.error);
}

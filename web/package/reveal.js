// @ts-check
// A reveal.js plugin that adds an empty fragment after a figure for each further stage of its scene. The fragments are its only
// state, because the scroll view replaces the slides with copies.
import { pressCount, pressesSoFar, showStage } from "./deck.js";

/** @typedef {import("./deck.js").Figure} Figure */

/**
 * The part of reveal.js that the plugin uses.
 * @typedef {object} Deck
 * @property {() => HTMLElement | null} getSlidesElement
 * @property {() => HTMLElement | undefined} getCurrentSlide
 * @property {() => {view?: string | null}} getConfig
 * @property {() => boolean} isReady
 * @property {() => void} sync
 * @property {(index: number) => unknown} navigateFragment
 * @property {(type: string, listener: () => void) => void} on
 */

const FIGURE = "orrery-cluster";
const FRAGMENT_CLASS = "orrery-stage";

/**
 * Lets the slides step through each embedded scene. Add it to the `plugins` of reveal.js.
 * @returns {{id: string, init(deck: Deck): void}}
 */
export default function RevealOrrery() {
  return { id: "orrery", init };
}

/** @param {Deck} deck */
function init(deck) {
  const slides = deck.getSlidesElement();
  // A printed slide has the figure's picture, which each fragment would repeat on another page.
  if (!slides || deck.getConfig().view === "print") return;

  for (const figure of figuresIn(slides)) addFragments(figure);
  for (const type of ["ready", "slidechanged", "fragmentshown", "fragmenthidden"]) deck.on(type, () => showStages(deck));

  // A figure also fires this when it's added, as by the Markdown plugin, and when its script has loaded.
  slides.addEventListener("stages", ({ target }) => {
    const hasChanged = addFragments(/** @type {Figure} */ (target));
    if (!deck.isReady()) return;
    if (hasChanged) deck.sync();
    showStages(deck);
  });
  slides.addEventListener("stage", ({ target }) => followFigure(deck, /** @type {Figure} */ (target)));
}

/**
 * Gives a figure one fragment for each press, and returns whether that changed their number.
 * @param {Figure} figure
 */
function addFragments(figure) {
  figure.toggleAttribute("deck", true);

  const fragments = fragmentsOf(figure);
  const count = pressCount(figure);
  for (const surplus of fragments.slice(count)) surplus.remove();

  const create = () => Object.assign(document.createElement("span"), { className: `fragment ${FRAGMENT_CLASS}`, hidden: true });
  (fragments.at(-1) ?? figure).after(...Array.from({ length: count - fragments.length }, create));
  return fragments.length !== count;
}

/**
 * Takes the current slide's figures to the stages of their fragments.
 * @param {Deck} deck
 */
function showStages(deck) {
  for (const figure of figuresIn(deck.getCurrentSlide())) {
    showStage(figure, fragmentsOf(figure).filter((fragment) => fragment.classList.contains("visible")).length);
  }
}

/**
 * Goes to the fragment of a stage that was chosen with the figure's own buttons.
 * @param {Deck} deck
 * @param {Figure} figure
 */
function followFigure(deck, figure) {
  const indexes = fragmentsOf(figure).map((fragment) => Number(fragment.getAttribute("data-fragment-index")));
  if (indexes.length === 0 || !deck.getCurrentSlide()?.contains(figure)) return;
  deck.navigateFragment([indexes[0] - 1, ...indexes][pressesSoFar(figure)]);
}

/**
 * @param {HTMLElement | undefined} parent
 * @returns {Figure[]}
 */
const figuresIn = (parent) => [.../** @type {Iterable<Figure>} */ (parent?.querySelectorAll(FIGURE) ?? [])];

/** @param {Figure} figure */
function fragmentsOf(figure) {
  const fragments = [];
  for (let next = figure.nextElementSibling; next?.classList.contains(FRAGMENT_CLASS); next = next.nextElementSibling) fragments.push(next);
  return fragments;
}

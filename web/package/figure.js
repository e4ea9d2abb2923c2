// @ts-check
// Turns the YAML of a code fence into the HTML of a live figure.
import { lessonLink } from "./headless.js";
import { Cluster } from "./index.js";
import { call } from "./wasm.js";

/**
 * @typedef {object} FigureOptions
 * @property {string} [base] The URL at which your site serves Orrery. The default is `/orrery/`.
 * @property {boolean} [script] Set it to false if your site loads `embed/orrery.js` itself.
 */

/**
 * An HTML element in hast, the syntax tree of remark, rehype and MDX.
 * @typedef {{type: "element", tagName: string, properties: Record<string, string>, children: Element[]}} Element
 */

const VOID_TAGS = ["source", "img"];
const DEFAULTS = { show: "application", at: "30", height: "420" };
/** The settings without a value, which become attributes of the element. */
const PANELS = ["terminal", "timeline", "lesson"];
const HEIGHT_WITH_TERMINAL = "640";

/** @param {string} text */
const escape = (text) => text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

/** @param {string} svg */
const dataUrl = (svg) => `data:image/svg+xml;base64,${Buffer.from(svg).toString("base64")}`;

/**
 * @param {string} tagName
 * @param {Record<string, string>} properties
 * @param {Element[]} children
 * @returns {Element}
 */
const element = (tagName, properties, ...children) => ({ type: "element", tagName, properties, children });

/**
 * @param {Element} element
 * @returns {string}
 */
function serialize({ tagName, properties, children }) {
  const attributes = Object.entries(properties).map(([name, value]) => ` ${name}="${escape(value)}"`);
  const content = VOID_TAGS.includes(tagName) ? "" : `${children.map(serialize).join("")}</${tagName}>`;
  return `<${tagName}${attributes.join("")}>${content}`;
}

/** @param {Element[]} elements */
export const toHtml = (elements) => `${elements.map(serialize).join("")}\n`;

/**
 * Parses settings such as `show=service at=20 terminal`.
 * @param {string} text
 */
function parseSettings(text) {
  const words = text.split(/\s+/).filter(Boolean);
  const panels = PANELS.filter((panel) => words.includes(panel));
  const settings = { ...DEFAULTS, panels };
  if (panels.includes("terminal") || panels.includes("lesson")) settings.height = HEIGHT_WITH_TERMINAL;

  for (const word of words.filter((word) => !panels.includes(word))) {
    const [name, value = ""] = word.replaceAll('"', "").split("=");
    const isNumber = (name === "at" || name === "height") && /^\d+$/.test(value);
    if (name !== "show" && !isNumber) {
      throw new Error(`"${word}" isn't a figure setting; use show=DIAGRAM, at=SECONDS, height=PIXELS, terminal, timeline or lesson`);
    }
    settings[/** @type {keyof typeof DEFAULTS} */ (name)] = value;
  }
  return settings;
}

/**
 * Runs the YAML and returns an `<orrery-cluster>` element, with a still picture for wide and for narrow screens.
 * @param {string} source A scenario file or Kubernetes manifests. A first line such as `# orrery: show=service` adds settings.
 * @param {string} settings The words after `orrery` in the fence's info string.
 * @param {FigureOptions} [options]
 */
function figure(source, settings, { base = "/orrery/", script = true } = {}) {
  const comment = /^# orrery:(.*)/.exec(source)?.[1] ?? "";
  const { show, at, height, panels } = parseSettings(`${comment} ${settings}`);
  const cluster = new Cluster(source);
  try {
    cluster.wait(Number(at));
    const [wide, narrow] = [720, 358].map((width) => cluster.picture(show, { width, height: Number(height) - 96 }));
    const picture = element(
      "picture",
      {},
      element("source", { media: "(max-width: 600px)", srcset: dataUrl(narrow.svg) }),
      element("img", { alt: wide.summary, src: dataUrl(wide.svg), style: "width:100%;height:100%;object-fit:contain" }),
    );

    const loader = element("script", { type: "module", src: `${base.replace(/\/?$/, "/")}embed/orrery.js` });
    // A lesson starts at its first step, and each step chooses its diagram.
    /** @type {Record<string, string>} */
    const attributes = panels.includes("lesson") ? { src: call(() => lessonLink(source)) } : { src: cluster.link(), show };
    for (const panel of panels) attributes[panel] = "";

    const live = element("orrery-cluster", { ...attributes, style: `display:block;height:${height}px` }, picture);
    return script ? [loader, live] : [live];
  } finally {
    cluster.close();
  }
}

/**
 * Like `figure`, but an error names the place of the fence.
 * @param {string} place
 * @param {Parameters<typeof figure>} parameters
 */
export function figureAt(place, ...parameters) {
  try {
    return figure(...parameters);
  } catch (error) {
    throw new Error(`${place}: in the orrery block: ${error instanceof Error ? error.message : error}`, { cause: error });
  }
}

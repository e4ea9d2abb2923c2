// @ts-check
// Turns the YAML of a code fence into the HTML of a live figure.
import { Cluster } from "./index.js";

/**
 * @typedef {object} FigureOptions
 * @property {string} [base] The URL at which your site serves Orrery. The default is `/orrery/`.
 */

const DEFAULTS = { show: "application", at: "30", height: "420" };

/** @param {string} text */
const escape = (text) => text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

/** @param {string} svg */
const dataUrl = (svg) => `data:image/svg+xml;base64,${Buffer.from(svg).toString("base64")}`;

/**
 * Parses settings such as `show=service at=20`.
 * @param {string} text
 */
function parseSettings(text) {
  const settings = { ...DEFAULTS };
  for (const word of text.split(/\s+/).filter(Boolean)) {
    const [name, value = ""] = word.replaceAll('"', "").split("=");
    const isNumber = (name === "at" || name === "height") && /^\d+$/.test(value);
    if (name !== "show" && !isNumber) {
      throw new Error(`"${word}" isn't a figure setting; use show=DIAGRAM, at=SECONDS or height=PIXELS`);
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
export function figure(source, settings, { base = "/orrery/" } = {}) {
  const comment = /^# orrery:(.*)/.exec(source)?.[1] ?? "";
  const { show, at, height } = parseSettings(`${comment} ${settings}`);
  const cluster = new Cluster(source);
  try {
    cluster.wait(Number(at));
    const [wide, narrow] = [720, 358].map((width) => cluster.picture(show, { width, height: Number(height) - 96 }));
    return [
      `<script type="module" src="${escape(base.replace(/\/?$/, "/"))}embed/orrery.js"></script>`,
      `<orrery-cluster src="${cluster.link()}" show="${escape(show)}" style="display:block;height:${height}px">`,
      `<picture><source media="(max-width: 600px)" srcset="${dataUrl(narrow.svg)}">`,
      `<img alt="${escape(wide.summary)}" src="${dataUrl(wide.svg)}" style="width:100%;height:100%;object-fit:contain"></picture>`,
      "</orrery-cluster>\n",
    ].join("");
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

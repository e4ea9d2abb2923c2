// @ts-check
// Turns a code fence, with YAML or the name of a scene, into the HTML of a live figure.
import { initialDiagram, isScene, lessonLink, sceneLink, scenePicture, timelineWarnings } from "./headless.js";
import { Cluster } from "./index.js";
import { call } from "./wasm.js";

/**
 * @typedef {object} FigureOptions
 * @property {string} [base] The URL at which your site serves Orrery. The default is `/orrery/`.
 * @property {boolean} [script] Set it to false if your site loads `embed/element.js` itself.
 */

/**
 * An HTML element in hast, the syntax tree of remark, rehype and MDX.
 * @typedef {{type: "element", tagName: string, properties: Record<string, string>, children: Element[]}} Element
 */

/** @typedef {ReturnType<typeof parseSettings>} Settings */

/**
 * What a figure shows: the element's attributes and its still picture, with the reasons why its author may not have meant that.
 * @typedef {{attributes: Record<string, string>, picture: Element, warnings: string[]}} Content
 */

const VOID_TAGS = ["source", "img"];
const DEFAULTS = { show: "", at: "30", height: "420", scene: "", theme: "" };
const DEFAULT_DIAGRAM = "application";
/** The settings without a value, which become attributes of the element. */
const PANELS = ["terminal", "timeline", "lesson"];
const HEIGHT_WITH_TERMINAL = "640";
const HEIGHT_WITH_TIMELINE = "480";
const HEIGHT_OF_SCENE = "480";
/** The height of a figure's summary and its bar, which the diagram can't use. */
const FRAME_HEIGHT = 96;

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
 * @param {boolean} isSceneFile Whether the block holds a scene file.
 */
function parseSettings(text, isSceneFile) {
  const words = text.split(/\s+/).filter(Boolean);
  const panels = PANELS.filter((panel) => words.includes(panel));
  const settings = { ...DEFAULTS, panels };
  if (panels.includes("timeline")) settings.height = HEIGHT_WITH_TIMELINE;
  if (panels.includes("terminal") || panels.includes("lesson")) settings.height = HEIGHT_WITH_TERMINAL;

  if (isSceneFile || words.some((word) => word.startsWith("scene="))) {
    const other = words.find((word) => !/^(scene|height|theme)=/.test(word));
    if (other) throw new Error(`"${other}" doesn't apply to a scene, whose only other settings are height and theme`);
    settings.height = HEIGHT_OF_SCENE;
  }

  for (const word of words.filter((word) => !panels.includes(word))) {
    const [name, value = ""] = word.replaceAll('"', "").split("=");
    const isNumber = (name === "at" || name === "height") && /^\d+$/.test(value);
    const isTheme = name === "theme" && ["light", "dark"].includes(value);
    if (name !== "show" && !(name === "scene" && value) && !isNumber && !isTheme) {
      throw new Error(`"${word}" isn't a figure setting; use scene=NAME, show=DIAGRAM, at=SECONDS, height=PIXELS, theme=light, theme=dark, terminal, timeline or lesson`);
    }
    settings[/** @type {keyof typeof DEFAULTS} */ (name)] = value;
  }
  return settings;
}

/**
 * Returns a still picture for wide and for narrow screens.
 * @param {(size: {width: number, height: number}) => {svg: string, summary: string}} draw
 * @param {Settings} settings
 */
function stillPicture(draw, { height }) {
  const [wide, narrow] = [720, 358].map((width) => draw({ width, height: Number(height) - FRAME_HEIGHT }));
  return element(
    "picture",
    {},
    element("source", { media: "(max-width: 600px)", srcset: dataUrl(narrow.svg) }),
    element("img", { alt: wide.summary, src: dataUrl(wide.svg), style: "width:100%;height:100%;object-fit:contain" }),
  );
}

/**
 * Runs the YAML.
 * @param {string} source
 * @param {Settings} settings
 * @returns {Content}
 */
function clusterContent(source, settings) {
  const { at, panels } = settings;
  const show = settings.show || call(() => initialDiagram(source)) || DEFAULT_DIAGRAM;
  const cluster = new Cluster(source);
  try {
    cluster.wait(Number(at));
    const picture = stillPicture((size) => cluster.picture(show, size), settings);

    const warnings = call(() => timelineWarnings(source));
    const canReaderAddObjects = panels.includes("terminal") || panels.includes("lesson");
    if (!canReaderAddObjects && cluster.picture(show).lacksObjects) warnings.push(`the figure opens without any of your objects in the diagram "${show}"`);

    // A lesson starts at its first step, and each step chooses its diagram.
    /** @type {Record<string, string>} */
    const attributes = panels.includes("lesson") ? { src: call(() => lessonLink(source)) } : { src: cluster.link(), show };
    for (const panel of panels) attributes[panel] = "";
    return { attributes, picture, warnings };
  } finally {
    cluster.close();
  }
}

/**
 * Plays the scene of the lecture that the settings name, or else a scene file.
 * @param {string} source
 * @param {Settings} settings
 * @returns {Content}
 */
function sceneContent(source, settings) {
  const { scene } = settings;
  if (scene && source.replace(/^\s*#.*/gm, "").trim()) throw new Error("a scene has its own cluster; remove either the YAML or the scene setting");

  /** @type {Record<string, string>} */
  const attributes = scene ? { scene } : { src: call(() => sceneLink(source)).replace("#", "#scene/") };
  const picture = stillPicture(({ width, height }) => {
    const drawn = call(() => scenePicture(scene || source, width, height));
    const { svg, summary } = drawn;
    drawn.free();
    return { svg, summary };
  }, settings);
  return { attributes, picture, warnings: [] };
}

/**
 * Returns an `<orrery-cluster>` element with its still picture, and prints any warnings.
 * @param {string} place Where the fence is.
 * @param {string} source A scene file, a scenario file or Kubernetes manifests. A first line such as `# orrery: show=service` adds settings.
 * @param {string} words The words after `orrery` in the fence's info string.
 * @param {FigureOptions} [options]
 */
function figure(place, source, words, { base = "/orrery/", script = true } = {}) {
  const comment = /^# orrery:(.*)/.exec(source)?.[1] ?? "";
  const isSceneFile = call(() => isScene(source));
  const settings = parseSettings(`${comment} ${words}`, isSceneFile);
  const { attributes, picture, warnings } = isSceneFile || settings.scene ? sceneContent(source, settings) : clusterContent(source, settings);
  for (const warning of warnings) console.warn(`warning: ${place}: in the orrery block: ${warning}`);
  if (settings.theme) attributes.theme = settings.theme;

  const loader = element("script", { defer: "defer", src: `${base.replace(/\/?$/, "/")}embed/element.js` });
  const live = element("orrery-cluster", { ...attributes, style: `display:block;height:${settings.height}px` }, picture);
  return script ? [loader, live] : [live];
}

/**
 * Like `figure`, but an error names the place of the fence.
 * @param {Parameters<typeof figure>} parameters
 */
export function figureAt(...parameters) {
  const [place] = parameters;
  try {
    return figure(...parameters);
  } catch (error) {
    throw new Error(`${place}: in the orrery block: ${error instanceof Error ? error.message : error}`, { cause: error });
  }
}

/**
 * Returns whether a fence is marked `orrery`. Warns about one that has that word after another language.
 * @param {string} place
 * @param {string[]} words The words of its info string.
 */
export function isFigure(place, [language, ...others]) {
  if (language !== "orrery" && others.includes("orrery")) {
    console.warn(`warning: ${place}: this block stays code, because "orrery" must be the first word after the fence`);
  }
  return language === "orrery";
}

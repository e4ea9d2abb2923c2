// @ts-check
import { figureAt } from "./figure.js";

/**
 * The part of an mdast node that the plugin uses.
 * @typedef {object} Node
 * @property {string} type
 * @property {string | null} [lang]
 * @property {string | null} [meta]
 * @property {string} [value]
 * @property {{start: {line: number}}} [position]
 * @property {Node[]} [children]
 */

/**
 * A remark plugin that turns each fenced block marked `orrery` into a live figure.
 * @param {import("./figure.js").FigureOptions} [options]
 */
export default function remarkOrrery(options) {
  /**
   * @param {Node} node
   * @param {{path?: string}} file
   */
  return function transform(node, file) {
    if (node.type === "code" && node.lang === "orrery") {
      const place = `${file.path ?? "Markdown"}:${node.position?.start.line ?? 1}`;
      Object.assign(node, { type: "html", value: figureAt(place, node.value ?? "", node.meta ?? "", options) });
    }
    node.children?.forEach((child) => transform(child, file));
  };
}

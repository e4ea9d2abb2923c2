// @ts-check
import { copySite } from "orrery-playground";
import orrery from "orrery-playground/markdown-it";

copySite("public/orrery");

export default {
  // Vue allows no script in a template, and takes an unknown tag for one of its components.
  head: [["script", { defer: "", src: "/orrery/embed/element.js" }]],
  vue: { template: { compilerOptions: { isCustomElement: (/** @type {string} */ tag) => tag === "orrery-cluster" } } },
  markdown: {
    /** @param {Parameters<typeof orrery>[0]} markdown */
    config: (markdown) => orrery(markdown, { script: false }),
  },
};

// @ts-check
import { copySite } from "orrery-playground";
import orrery from "orrery-playground/markdown-it";

/** @param {{amendLibrary(name: string, amend: (markdown: {use(plugin: typeof orrery): void}) => void): void}} eleventy */
export default function configure(eleventy) {
  eleventy.amendLibrary("md", (markdown) => markdown.use(orrery));
  copySite("_site/orrery");
}

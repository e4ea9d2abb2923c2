// @ts-check
import { copySite } from "orrery-playground";
import orrery from "orrery-playground/remark";

copySite("public/orrery");

export default { markdown: { remarkPlugins: [orrery] } };

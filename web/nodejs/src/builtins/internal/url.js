// @ts-check
// URL and URLSearchParams from whatwg-url, with the errors and the console output of Node.js.

import { inspect } from "node:util";
import whatwg from "npm:whatwg-url";

const FIELDS = "href origin protocol username password host hostname port pathname search searchParams hash".split(" ");

class URL extends whatwg.URL {
  /**
   * @param {unknown} input
   * @param {unknown} [base]
   */
  constructor(input, base) {
    try {
      super(input, base);
    } catch {
      throw Object.assign(new TypeError("Invalid URL"), { code: "ERR_INVALID_URL", input: String(input) });
    }
  }

  [inspect.custom]() {
    return `URL ${inspect(Object.fromEntries(FIELDS.map((name) => [name, Reflect.get(this, name)])))}`;
  }
}

const { URLSearchParams } = whatwg;
URLSearchParams.prototype[inspect.custom] = function () {
  const pairs = [...this].map(([name, value]) => `${inspect(name)} => ${inspect(value)}`);
  return pairs.length > 0 ? `URLSearchParams { ${pairs.join(", ")} }` : "URLSearchParams {}";
};

export default { URL, URLSearchParams };

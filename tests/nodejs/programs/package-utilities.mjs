// npm install dotenv uuid lodash moment js-yaml
import { writeFileSync } from "node:fs";
import { load } from "js-yaml";
import lodash from "lodash";
import moment from "moment";
import { v4, v5, validate } from "uuid";

writeFileSync(".env", 'GREETING="hello there"\n');
await import("dotenv/config");
console.log(process.env.GREETING, validate(v4()), v5("example.com", v5.DNS));
console.log(lodash.chunk([1, 2, 3], 2), moment(0).add(40, "days").format("LL"), load("ports: [80]"));

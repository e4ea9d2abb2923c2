// npm install koa @koa/router
import Router from "@koa/router";
import Koa from "koa";
import visit from "./support/visit.cjs";

const router = new Router();
router.get("/pods/:name", (context) => (context.body = { ...context.params, ...context.query }));
router.get("/secret", (context) => context.throw(403));
await visit(new Koa().use(router.routes()).callback(), ["/pods/web?watch=1", "/secret", "/none"]);

// npm install prom-client
const { collectDefaultMetrics, Counter, Histogram, register } = require("prom-client");

new Counter({ name: "requests_total", help: "Requests", labelNames: ["code"] }).inc({ code: 200 });
new Histogram({ name: "latency_seconds", help: "Latency", buckets: [0.1, 1] }).observe(0.5);
register.metrics().then(async (text) => {
  collectDefaultMetrics();
  console.log(text, /^process_resident_memory_bytes [1-9]/m.test(await register.metrics()));
});

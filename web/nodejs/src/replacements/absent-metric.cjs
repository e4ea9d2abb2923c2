// @ts-check
// Replaces those default metrics of prom-client that describe V8, libuv or the kernel.

module.exports = Object.assign(() => () => {}, { metricNames: [] });

// @ts-check
// Replaces side-channel, which brings 60 KB of polyfills for engines without Map.

/** qs uses only objects as keys. */
module.exports = () => new WeakMap();

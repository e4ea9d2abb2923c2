// @ts-check
// The current Redis client, with the protocol that the simulated Redis speaks.

const redis = require("npm:@redis/client");

/** @param {object} [options] */
const createClient = (options) => redis.createClient({ ...options, RESP: 2 });

module.exports = { ...redis, createClient };

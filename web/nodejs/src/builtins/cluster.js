// @ts-check
// The `cluster` module, as the primary process sees it. Starting workers isn't simulated.

import { EventEmitter } from "node:events";

export default Object.assign(new EventEmitter(), { isPrimary: true, isMaster: true, isWorker: false, workers: {} });

// @ts-check
// The `worker_threads` module, as the main thread sees it. Starting workers isn't simulated.

export default { isMainThread: true, parentPort: null, threadId: 0, workerData: null };

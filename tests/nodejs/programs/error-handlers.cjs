process.on("unhandledRejection", (reason) => console.log("rejection", reason));
process.on("uncaughtException", (error, origin) => {
  console.log(error.message, origin);
  if (error.message === "last") throw error;
});
Promise.reject(42);
setTimeout(() => queueMicrotask(() => { throw new Error("in a job"); }), 1);
setTimeout(() => { throw new Error("last"); }, 100);

setImmediate(() => {
  console.log("immediate 1");
  Promise.resolve().then(() => console.log("job between immediates"));
  process.nextTick(() => console.log("tick between immediates"));
});
setImmediate(() => console.log("immediate 2"));
Promise.resolve().then(() => process.nextTick(console.log, "tick from job"));
queueMicrotask(() => console.log("job"));
process.nextTick(() => process.nextTick(console.log, "nested tick"));
console.log("main");

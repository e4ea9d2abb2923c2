require("fs").readFile(__filename, () => {
  console.log("read");
  setTimeout(() => console.log("timeout"));
  setImmediate(() => console.log("immediate"));
});
setImmediate(() => console.log("before the read"));

const EventEmitter = require("events");

function Watcher() {
  EventEmitter.call(this);
}
require("util").inherits(Watcher, EventEmitter);

const watcher = new Watcher().once("added", console.log).prependListener("added", () => console.log("first"));
EventEmitter.once(watcher, "added").then(console.log);
console.log(watcher.emit("added", "web", 1), watcher.emit("other"), watcher.listenerCount("added"));
setImmediate(() => watcher.emit("error", new Error("no listener")));

// @ts-check
// The `readline` module, without line editing.

import { EventEmitter, on } from "node:events";
import { StringDecoder } from "node:string_decoder";
import { codedError } from "../core/index.js";

class Interface extends EventEmitter {
  closed = false;
  #decoder = new StringDecoder();
  #partialLine = "";
  #prompt;
  /** @type {((answer: string) => void) | undefined} */
  #onAnswer;

  /**
   * @param {any} source An input stream, or options.
   * @param {NodeJS.WritableStream} [output]
   */
  constructor(source, output) {
    super();
    this.input = source.input ?? source;
    this.output = source.output ?? output;
    this.#prompt = source.prompt ?? "> ";
    this.input.on("data", this.write).on("end", this.#onEnd).on("error", this.#onError).resume();
    if (source.input) source.signal?.addEventListener("abort", () => this.close());
  }

  /** @param {string | Buffer} chunk */
  write = (chunk) => {
    const lines = (this.#partialLine + (typeof chunk === "string" ? chunk : this.#decoder.write(chunk))).split("\n");
    this.#partialLine = lines.pop() ?? "";
    for (const line of lines) this.#emitLine(line.endsWith("\r") ? line.slice(0, -1) : line);
  };

  #onEnd = () => {
    if (this.#partialLine) this.emit("line", this.#partialLine);
    this.close();
  };

  /** @param {Error} error */
  #onError = (error) => this.emit("error", error);

  /** @param {string} line */
  #emitLine(line) {
    const onAnswer = this.#onAnswer;
    this.#onAnswer = undefined;
    if (onAnswer) onAnswer(line);
    else this.emit("line", line);
  }

  /**
   * @param {string} query
   * @param {any[]} args
   */
  question(query, ...args) {
    if (this.closed) throw codedError("ERR_USE_AFTER_CLOSE", "readline was closed");
    this.output?.write(query);
    this.#onAnswer = args.at(-1);
  }

  /** @param {string} prompt */
  setPrompt(prompt) {
    this.#prompt = prompt;
  }
  getPrompt() {
    return this.#prompt;
  }
  prompt() {
    this.output?.write(this.#prompt);
  }

  pause() {
    this.input.pause();
    return this;
  }

  resume() {
    this.input.resume();
    return this;
  }

  close() {
    if (this.closed) return;
    this.closed = true;
    this.input.off("data", this.write).off("end", this.#onEnd).off("error", this.#onError).pause();
    this.emit("close");
  }

  async *[Symbol.asyncIterator]() {
    for await (const [line] of on(this, "line", { close: ["close"] })) yield line;
  }
}

class PromiseInterface extends Interface {
  /** @param {string} query */
  question(query) {
    return new Promise((resolve) => super.question(query, resolve));
  }
}

/** @param {typeof Interface} Class */
const moduleFor = (Class) => ({
  Interface: Class,
  /**
   * @param {unknown} source
   * @param {NodeJS.WritableStream} [output]
   */
  createInterface: (source, output) => new Class(source, output),
});

export default { ...moduleFor(Interface), promises: moduleFor(PromiseInterface) };

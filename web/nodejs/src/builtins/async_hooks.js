// @ts-check
// The `async_hooks` module. The engine has no promise hooks, so there's no AsyncLocalStorage, and no context to restore.

class AsyncResource {
  /**
   * @param {Function} callback
   * @param {string} [_type]
   * @param {unknown} [receiver]
   */
  static bind(callback, _type, receiver) {
    return receiver === undefined ? callback : callback.bind(receiver);
  }

  /**
   * @param {Function} callback
   * @param {unknown} [receiver]
   */
  bind(callback, receiver) {
    return AsyncResource.bind(callback, "", receiver);
  }

  emitDestroy() {
    return this;
  }

  /**
   * @param {Function} callback
   * @param {unknown} receiver
   * @param {unknown[]} args
   */
  runInAsyncScope(callback, receiver, ...args) {
    return callback.apply(receiver, args);
  }
}

export default { AsyncResource };

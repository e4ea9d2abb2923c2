// @ts-check

/**
 * Returns a base class with the methods of `Class`, but without its constructor.
 *
 * Constructing streams and emitters is most of the cost of a request, and both work when they're initialized at first use.
 * @param {Function} Class
 * @returns {any}
 */
export function uninitialized(Class) {
  function Base() {}
  Base.prototype = Class.prototype;
  return Base;
}

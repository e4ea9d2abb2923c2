const assert = require("assert/strict");

assert.deepEqual({ a: [new Date(0)] }, { a: [new Date(0)] });
assert.throws(() => JSON.parse("{"), SyntaxError);
try {
  assert.equal(1, 2);
} catch ({ name, code, message, actual }) {
  console.log(name, code, message, actual);
}
assert.ok(false, "fatal");

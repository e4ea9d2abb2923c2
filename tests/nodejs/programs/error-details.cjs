class QuotaError extends Error {}
function admit() {
  throw new QuotaError("over quota");
}
const recurse = () => recurse() + 1;

for (const fail of [admit, recurse, () => process.env.MISSING.length, () => new URL("web"), () => setTimeout("x"), () => require("fs").readFileSync()]) {
  try {
    fail();
  } catch (error) {
    console.log(error.code, error.stack.split("\n")[0]);
    if (fail === admit) console.log(/at (\w+) .*\/(.*:\d+):/.exec(error.stack).slice(1));
  }
}

try {
  require("./absent");
} catch (error) {
  console.log(error.code, error.message.split("\n")[0], error.requireStack.length);
}
require("express");

process.on("unhandledRejection", () => console.log("not a rejection"));
await import("./support/failing.mjs").catch((error) => console.log(error.name));
await import("./support/counter").catch((error) => console.log(error.code));
await new Promise((resolve) => setTimeout(resolve, 1));
throw new Error("at the top level");

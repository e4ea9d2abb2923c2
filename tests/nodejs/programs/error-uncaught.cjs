process.on("exit", (code) => console.log("exit event", code));
setTimeout(() => process.env.MISSING.trim(), 1);
setTimeout(() => console.log("never"), 500);

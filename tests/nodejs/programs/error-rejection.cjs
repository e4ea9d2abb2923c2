Promise.reject(new Error("handled")).catch((error) => console.log(error.message));
(async () => { throw "unhandled"; })();
setTimeout(() => console.log("never"), 100);

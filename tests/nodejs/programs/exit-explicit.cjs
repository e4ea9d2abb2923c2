setTimeout(() => console.log("too late"), 1);
try {
  console.log("leaving");
  process.exit(258);
} finally {
  console.log("never");
}

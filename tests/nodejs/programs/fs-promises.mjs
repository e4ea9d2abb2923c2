import fs from "node:fs/promises";

const file = await fs.open("state", "w+");
await file.write("hello world");
await file.write("W", 6);
console.log((await file.read(Buffer.alloc(5), 0, 5, 6)).buffer.toString(), (await file.stat()).size);
await file.close();
await fs.unlink("state");
await fs.access("state").catch((error) => console.log(error.code));

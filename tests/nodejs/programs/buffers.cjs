const bytes = Buffer.from("héllo ✓?>");
console.log(["hex", "base64", "base64url", "latin1"].map((name) => Buffer.from(bytes.toString(name), name).equals(bytes) && bytes.toString(name)));
console.log(Buffer.from("c2Vj\ncmV0Cg", "base64").toString(), bytes.toString("utf8", 1, 2), JSON.stringify(bytes.subarray(0, 2)));
console.log(Buffer.alloc(5, "ab"), Buffer.alloc(3, 1).readUInt16BE(1), new Buffer("old").indexOf("d"), btoa("a"));

const decoder = new TextDecoder();
console.log([decoder.decode(bytes.subarray(0, 2), { stream: true }), decoder.decode(bytes.subarray(2))], new TextEncoder().encode("é"));

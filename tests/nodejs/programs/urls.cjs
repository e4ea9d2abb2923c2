const querystring = require("querystring");

const url = new URL("../pods?limit=5#top", "https://user@Bücher.example:443/api/v1/");
url.searchParams.set("labelSelector", "app=web shop");
console.log(url, JSON.stringify(url));
const { query, pathname, port } = require("url").parse("http://web:8080/a b?x=1&x=2&y=%", true);
console.log(query, pathname, port, querystring.stringify({ a: [1, 2], b: "c d", e: null }));

// Reads `{browsers, sources}` as JSON, and prints each use of a feature that one of the browsers lacks.
import { readFileSync } from "node:fs";
import { exists, isSupported } from "./data.mjs";
import { scanScripts } from "./scripts.mjs";
import { scanStyles } from "./styles.mjs";

const input = JSON.parse(readFileSync(0, "utf8"));
const browsers = Object.entries(input.browsers);
const sources = Object.entries(input.sources);
const uses = [];

function lacks(browser, feature, prefixes) {
  if (!exists(feature)) return true; // a syntax error
  // A missing property is reported by itself, without its values.
  const property = feature.match(/^css\.properties\.[^.]+(?=\.)/)?.[0];
  if (property && !isSupported(property, browser, { prefixes, allowsPartial: true })) return false;
  return !isSupported(feature, browser, { prefixes });
}

function use(file, feature, line, prefixes) {
  const lacking = browsers.filter((browser) => lacks(browser, feature, prefixes));
  const describe = (browser) =>
    browser.join(" ") + (exists(feature) && isSupported(feature, browser, { prefixes, allowsPartial: true }) ? " (in part)" : "");
  if (lacking.length > 0) uses.push({ file, line, feature, browsers: lacking.map(describe).join(", ") });
}

for (const [file, text] of sources.filter(([file]) => file.endsWith(".css"))) {
  scanStyles(text, (...details) => use(file, ...details));
}
scanScripts(new Map(sources.filter(([file]) => file.endsWith(".js"))), browsers, use);
console.log(JSON.stringify(uses));

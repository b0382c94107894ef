// Reads `[browser, version]` as JSON, and prints the names of all that this browser lacks entirely.
import { readFileSync } from "node:fs";
import { cssFunctions, cssUnits, exists, isSupported, listChildren, owners } from "./data.mjs";

const browser = JSON.parse(readFileSync(0, "utf8"));
const lacks = (feature, prefixes) => exists(feature) && !isSupported(feature, browser, { prefixes, allowsPartial: true });
const isName = (key) => /^[a-z-]+$/.test(key); // other keys describe a behaviour
const listMissing = (parent, prefixes) => listChildren(parent).filter((key) => isName(key) && lacks(`${parent}.${key}`, prefixes));
const listMissingKeys = (features) => [...features].filter(([, feature]) => lacks(feature)).map(([name]) => name);

const properties = listMissing("css.properties");
const values = listChildren("css.properties").filter((name) => !properties.includes(name))
  .map((name) => [name, listMissing(`css.properties.${name}`)]).filter(([, keywords]) => keywords.length > 0);
const members = owners.flatMap((owner) => listChildren(owner).map((name) => `${owner}.${name}`));

console.log(JSON.stringify({
  apis: [...members, ...owners].filter((feature) => lacks(feature)).map((feature) => feature.replace(/^(api|javascript\.builtins)\./, "")),
  properties,
  values: Object.fromEntries(values),
  functions: listMissingKeys(cssFunctions),
  units: listMissingKeys(cssUnits),
  selectors: listMissing("css.selectors"),
  at_rules: listMissing("css.at-rules"),
  media_features: listMissing("css.at-rules.media"),
}));

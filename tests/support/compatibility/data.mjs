// MDN's compatibility data. A feature is named by its path there, such as "css.selectors.has".
import { createRequire } from "node:module";

export const require = createRequire(`${process.env.PACKAGES_DIR}/`);
export const bcd = require("@mdn/browser-compat-data");

export const find = (feature) => feature.split(".").reduce((node, key) => child(node, key), bcd);
export const exists = (feature) => Boolean(find(feature)?.__compat);
export const listChildren = (feature) => Object.keys(find(feature) ?? {}).filter((key) => key !== "__compat");
const child = (node, key) => (node && Object.hasOwn(node, key) ? node[key] : undefined);

// Returns all features below this one, at any depth.
export const listBelow = (feature) =>
  listChildren(feature).flatMap((key) => [`${feature}.${key}`, ...listBelow(`${feature}.${key}`)]);

// A version such as "≤15.4" is an upper bound. `false` and "preview" never count as reached.
function isReached(version, current) {
  const [major, minor = 0] = String(version).replace("≤", "").split(".").map(Number);
  const [currentMajor, currentMinor = 0] = current.split(".").map(Number);
  return major < currentMajor || (major === currentMajor && minor <= currentMinor);
}

// Returns whether the browser has the feature under one of the prefixes, where "" means no prefix.
export function isSupported(feature, [browser, version], { prefixes = [""], allowsPartial = false } = {}) {
  return [find(feature).__compat.support[browser] ?? []].flat().some((statement) =>
    isReached(statement.version_added, version) && !isReached(statement.version_removed, version)
    && !statement.flags && !statement.alternative_name && prefixes.includes(statement.prefix ?? "")
    && (allowsPartial || !statement.partial_implementation));
}

// Maps the names of CSS functions and units to their features.
export const cssFunctions = new Map(listBelow("css.types")
  .sort((first, second) => second.split(".").length - first.split(".").length) // the shortest path wins
  .map((feature) => [find(feature).__compat?.description?.match(/^<code>([\w-]+)\(\)<\/code>/)?.[1], feature])
  .filter(([name]) => name));

const unitsOf = (prefix, axes) => axes.split(" ").map((axis) => prefix + axis);
const unitGroups = {
  container_query_length_units: unitsOf("cq", "w h i b min max"),
  viewport_percentage_units_dynamic: unitsOf("dv", "w h i b min max"),
  viewport_percentage_units_large: unitsOf("lv", "w h i b min max"),
  viewport_percentage_units_small: unitsOf("sv", "w h i b min max"),
};
export const cssUnits = new Map(listChildren("css.types.length")
  .flatMap((key) => (unitGroups[key] ?? [key]).map((unit) => [unit, `css.types.length.${key}`])));

// The interfaces and built-in objects, whose children are their members.
export const owners = ["api", "javascript.builtins"].flatMap((root) => listChildren(root).map((name) => `${root}.${name}`));

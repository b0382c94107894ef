// Finds the features that a style sheet uses.
import { cssFunctions, cssUnits, exists, listChildren, require } from "./data.mjs";

const csstree = require("css-tree");
const COLOUR_FUNCTIONS = ["rgb", "hsl", "hwb", "lab", "lch", "oklab", "oklch", "color"];

// Calls `use(feature, line, prefixes)` for each use.
export function scanStyles(text, use) {
  // The parser takes a nested rule for a broken declaration, unless it starts with `&`.
  const onParseError = (error, skipped) => use(skipped.value?.includes("{") ? "css.selectors.nesting" : "syntax.css", error.line);
  const tree = csstree.parse(text, { positions: true, parseCustomProperty: true, onParseError });
  csstree.walk(tree, function (node) {
    const add = (feature, prefixes) => exists(feature) && use(feature, node.loc?.start.line ?? 1, prefixes);
    VISITORS[node.type]?.(node, add, this);
  });
}

function visitPseudo(node, add) {
  const { basename, vendor } = csstree.keyword(node.name);
  if (exists(`css.selectors.${node.name}`)) add(`css.selectors.${node.name}`);
  else add(`css.selectors.${basename}`, [vendor]);
}

// A prefixed and an unprefixed declaration of one block stand in for each other.
function visitDeclaration(node, add, { block }) {
  const { name, basename, custom } = csstree.property(node.property);
  if (custom) return;
  const siblings = (block?.children.toArray() ?? [node]).filter(({ type }) => type === "Declaration");
  const prefixes = siblings.map(({ property }) => csstree.property(property))
    .filter((property) => property.basename === basename).map(({ vendor }) => vendor);
  const feature = `css.properties.${exists(`css.properties.${basename}`) ? basename : name}`;
  add(feature, feature.endsWith(`.${basename}`) ? prefixes : [""]);
  for (const value of node.value.children ?? []) {
    if (value.type !== "Identifier" && value.type !== "Function") continue;
    add(`${feature}.${value.name}`, ["", ...prefixes]);
    add(`css.types.global_keywords.${value.name}`);
  }
}

const VISITORS = {
  Declaration: visitDeclaration,
  PseudoClassSelector: visitPseudo,
  PseudoElementSelector: visitPseudo,
  NestingSelector: (_, add) => add("css.selectors.nesting"),
  Nth: (node, add) => node.selector && add("css.selectors.nth-child.of_syntax"),
  Rule: (_, add, { rule }) => rule && add("css.selectors.nesting"),
  Dimension: (node, add) => cssUnits.has(node.unit) && add(cssUnits.get(node.unit)),
  FeatureRange: (_, add) => add("css.at-rules.media.range_syntax"),
  Atrule(node, add, { rule }) {
    add(`css.at-rules.${node.name}`);
    if (rule) add("css.selectors.nesting");
  },
  Condition(node, add) {
    if (node.kind === "media" && node.children.some(({ name }) => name === "or")) add("css.at-rules.media.or_syntax");
  },
  Feature(node, add) {
    if (node.kind !== "media") return;
    const feature = `css.at-rules.media.${node.name.replace(/^(min|max)-/, "")}`;
    add(feature);
    if (listChildren(feature).includes(node.value?.name)) add(`${feature}.${node.value.name}`);
  },
  Function(node, add) {
    if (cssFunctions.has(node.name)) add(cssFunctions.get(node.name));
    if (COLOUR_FUNCTIONS.includes(node.name) && node.children.first?.name === "from") {
      add(`css.types.color.${node.name}.relative_syntax`);
    }
  },
};

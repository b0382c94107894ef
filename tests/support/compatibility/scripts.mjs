// Finds the features that scripts use. TypeScript infers which interface a member belongs to.
import { exists, find, isSupported, listChildren, owners, require } from "./data.mjs";
import { scanStyles } from "./styles.mjs";

const acorn = require("acorn");
const ts = require("typescript");

// The oldest browsers parse this edition, apart from lookbehinds and static blocks.
const ECMASCRIPT_EDITION = 2022;
const SELECTOR_METHODS = ["querySelector", "querySelectorAll", "matches", "closest"];
const GLOBAL_OWNERS = ["api.Window", "api.ServiceWorkerGlobalScope", "api", "javascript.builtins"];

// Calls `use(name, feature, line)` for each use. `sources` maps the scripts' names to their texts.
export function scanScripts(sources, browsers, use) {
  const program = createProgram(sources);
  const lookup = new Lookup(program, browsers);
  for (const [name, text] of sources) {
    try {
      acorn.parse(text, { ecmaVersion: ECMASCRIPT_EDITION, sourceType: "module" });
    } catch (error) {
      use(name, "syntax.javascript", error.loc.line);
    }
    const file = program.getSourceFile(`/${name}`);
    const visit = (node) => {
      for (const feature of lookup.listFeatures(node)) {
        use(name, feature, file.getLineAndCharacterOfPosition((node.name ?? node).getStart()).line + 1);
      }
      ts.forEachChild(node, visit);
    };
    visit(file);
  }
}

function createProgram(sources) {
  const options = { allowJs: true, target: ts.ScriptTarget.ESNext, moduleDetection: ts.ModuleDetectionKind.Force, types: [] };
  const host = ts.createCompilerHost(options, true);
  host.readFile = (path) => sources.get(path.slice(1)) ?? ts.sys.readFile(path);
  host.fileExists = (path) => sources.has(path.slice(1)) || ts.sys.fileExists(path);
  host.directoryExists = () => true;
  return ts.createProgram([...sources.keys()].map((name) => `/${name}`), options, host);
}

class Lookup {
  constructor(program, browsers) {
    this.program = program;
    this.checker = program.getTypeChecker();
    this.browsers = browsers;
    // A script gets an instance of a newer interface only through a newer feature, which is reported by itself.
    this.members = new Map();
    for (const owner of owners.filter((owner) => this.isEverywhere(owner))) {
      for (const name of listChildren(owner).filter((name) => !isStaticBuiltIn(`${owner}.${name}`))) {
        this.members.set(name, [...this.members.get(name) ?? [], `${owner}.${name}`]);
      }
    }
  }

  isEverywhere(feature) {
    return exists(feature) && this.browsers.every((browser) => isSupported(feature, browser, { allowsPartial: true }));
  }

  isOurs(symbol) {
    const declarations = symbol?.declarations ?? [];
    return declarations.length > 0 && !declarations.some((node) => this.program.isSourceFileDefaultLibrary(node.getSourceFile()));
  }

  listFeatures(node) {
    if (ts.isPropertyAccessExpression(node)) return this.findMember(node.expression, node.name.text);
    if (ts.isElementAccessExpression(node) && ts.isStringLiteralLike(node.argumentExpression)) {
      return this.findMember(node.expression, node.argumentExpression.text);
    }
    if (ts.isBindingElement(node) && ts.isObjectBindingPattern(node.parent) && !node.dotDotDotToken) {
      return this.findMember(node.parent, (node.propertyName ?? node.name).text);
    }
    if (ts.isIdentifier(node)) return this.findGlobal(node);
    if (ts.isCallExpression(node) || ts.isNewExpression(node)) return this.findInArguments(node);
    if (ts.isClassStaticBlockDeclaration(node)) return ["javascript.classes.static.initialization_blocks"];
    const isText = ts.isLiteralExpression(node) || ts.isTemplateLiteralToken(node);
    return isText && /\(\?<[=!]/.test(node.text) ? ["javascript.regular_expressions.lookbehind_assertion"] : [];
  }

  findGlobal(node) {
    const { parent } = node;
    if (parent.name === node || parent.propertyName === node || parent.label === node) return [];
    if (this.isOurs(this.checker.getSymbolAtLocation(node))) return [];
    return GLOBAL_OWNERS.map((owner) => `${owner}.${node.text}`).filter(exists).slice(0, 1);
  }

  findMember(receiver, name) {
    if (["window", "self", "globalThis"].includes(receiver.text)) {
      return GLOBAL_OWNERS.map((owner) => `${owner}.${name}`).filter(exists).slice(0, 1);
    }
    if (receiver.name?.text === "dataset") return [];
    if (receiver.name?.text === "style") {
      const property = `css.properties.${name?.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
      if (exists(property)) return [property];
    }
    const type = this.checker.getApparentType(this.checker.getTypeAtLocation(receiver));
    if (this.isOurs(type.getProperty(name ?? ""))) return [];
    const statics = ts.isIdentifier(receiver) ? [`api.${receiver.text}.${name}_static`, `javascript.builtins.${receiver.text}.${name}`] : [];
    const inherited = listTypeNames(type).flatMap((owner) => [`api.${owner}.${name}`, `javascript.builtins.${owner}.${name}`]);
    const feature = [...statics, ...inherited].find(exists);
    return feature ? [feature] : this.guessMember(name);
  }

  // Without a type, a name counts as newer if no interface has a member of this name in all browsers.
  guessMember(name) {
    const candidates = (this.members.get(name) ?? []).filter(exists);
    return candidates.some((feature) => this.isEverywhere(feature)) ? [] : candidates.slice(0, 1);
  }

  // Finds events, selectors, media queries and options.
  findInArguments({ expression, arguments: values = [] }) {
    const method = (expression.name ?? expression).text;
    const text = values[0] && ts.isStringLiteralLike(values[0]) ? values[0].text : null;
    const features = [];
    const add = (feature) => features.push(feature);
    if (text && method === "addEventListener") features.push(...this.guessMember(`${text}_event`));
    if (text && method === "matchMedia") scanStyles(`@media ${text} {}`, add);
    if (text && SELECTOR_METHODS.includes(method)) scanStyles(`${text} {}`, add);

    const options = values.filter(ts.isObjectLiteralExpression).flatMap(({ properties }) => properties.map(({ name }) => name?.text));
    if (options.length === 0) return features;
    const known = this.listFeatures(expression);
    const callee = known.length > 0 ? known[0] : this.members.get(method)?.[0];
    for (const owner of callee ? [callee, `${callee}.${method}`] : []) {
      const keys = listChildren(owner).filter((key) => options.some((option) => key.endsWith(`_${option}_parameter`)));
      features.push(...keys.map((key) => `${owner}.${key}`));
    }
    return features;
  }
}

// MDN marks only the static members of web APIs. The standard's URL shows those of built-in objects.
function isStaticBuiltIn(feature) {
  return feature.startsWith("javascript.") && /#sec-(?!.*(prototype|instances))/.test(find(feature).__compat?.spec_url);
}

// Returns the names of the type and of its ancestors, nearest first.
function listTypeNames(type) {
  if (type.isUnionOrIntersection()) return type.types.flatMap(listTypeNames);
  const bases = (type.target ?? type).getBaseTypes?.() ?? [];
  return [type.symbol?.name, ...bases.flatMap(listTypeNames)].filter(Boolean);
}

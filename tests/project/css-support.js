// Compares a style sheet with MDN's browser compatibility data, and recognizes fallbacks.
import { createRequire } from 'node:module';
import postcss from 'postcss';
import selectorParser from 'postcss-selector-parser';

const { css } = createRequire(import.meta.url)('@mdn/browser-compat-data');

const PREFIX = /^-(webkit|moz)-/;
const STRING_OR_URL = /"[^"]*"|'[^']*'|url\([^)]*\)/g;

/** MDN's entries for functions, such as `round`, and for units, such as `lh`. */
const FUNCTIONS = { ...css.types, ...css.types.color, ...css.types.gradient, ...css.types.image };
const UNITS = css.types.length;

/**
 * Returns whether every browser has the feature. A partial implementation counts, and so does a feature that MDN does
 * not list, such as a custom property.
 * @param {any} feature An entry of MDN's data.
 * @param {Record<string, string>} versions The oldest version of each browser.
 * @param {string} [prefix] A vendor prefix that the style sheet also provides.
 */
export function isSupported(feature, versions, prefix) {
  if (!feature?.__compat) return true;
  return Object.entries(versions).every(([browser, version]) => {
    const isReached = (release) =>
      release && release.replace('≤', '').localeCompare(version, 'en', { numeric: true }) <= 0;
    return [feature.__compat.support[browser.toLowerCase()]]
      .flat()
      .filter((range) => !range.flags && !range.alternative_name && (!range.prefix || range.prefix === prefix))
      .some((range) => isReached(range.version_added) && !isReached(range.version_removed));
  });
}

/** Returns the keywords, functions and units in a declaration's value that some browser lacks. */
function unsupportedInValue({ prop, value }, versions) {
  const code = value.replace(STRING_OR_URL, '""');
  const property = css.properties[prop];
  const used = [
    ...[...code.matchAll(/(?<![\w-])[a-z][\w-]*(?![\w(-])/g)].map(([name]) => [`${prop}: ${name}`, property?.[name]]),
    ...[...code.matchAll(/([\w-]+)\(/g)].map(([, name]) => [`${name}()`, FUNCTIONS[name]]),
    ...[...code.matchAll(/(?<![\w#-])-?[\d.]+([a-z]+)/g)].map(([, name]) => [`unit ${name}`, UNITS[name]]),
  ];
  if (prop === 'content' && code.includes('/')) used.push(['content: alternative text', property.alt_text]);
  return used.filter(([, feature]) => !isSupported(feature, versions)).map(([name]) => name);
}

function unsupportedInDeclaration(declaration, versions) {
  const { prop, value, parent } = declaration;
  const siblings = parent.nodes.filter(({ type }) => type === 'decl');
  const prefix = siblings.some((sibling) => sibling.prop === `-webkit-${prop}`) ? '-webkit-' : undefined;
  if (!isSupported(css.properties[prop], versions, prefix)) return [prop];

  const earlier = siblings.slice(0, siblings.indexOf(declaration)).filter((sibling) => sibling.prop === prop);
  const hasFallback = earlier.some((sibling) => unsupportedInValue(sibling, versions).length === 0);
  // A value with var() is checked only after the cascade, when it has already replaced its fallback.
  if (hasFallback && !value.includes('var(')) return [];
  return unsupportedInValue(declaration, versions);
}

/** An unknown pseudo-class invalidates its whole selector, unless it is just one of the alternatives in an `:is()`. */
function hasAlternative(pseudo) {
  const list = pseudo.parent.parent;
  return pseudo.parent.length === 1 && list.value === ':is' && list.length > 1;
}

function unsupportedInRule(rule, versions) {
  const found = [];
  const selectors = selectorParser().astSync(rule.selector);
  selectors.walkPseudos((pseudo) => {
    const name = pseudo.value.replace(/^:+/, '');
    // A vendor's own pseudo-element, such as a slider's thumb, is meant for that browser alone.
    if (PREFIX.test(name)) return;
    if (!isSupported(css.selectors[name], versions) && !hasAlternative(pseudo)) found.push(pseudo.value);
  });
  // MDN lists this only in a note: the first browsers with nesting read `h2 { … }` as a declaration.
  const startsWithTag = selectors.some((selector) => selector.first.type === 'tag');
  if (startsWithTag && isNested(rule)) found.push('a nested selector that starts with an element name');
  return found;
}

function isNested({ parent }) {
  return parent.type === 'rule' || (parent.type === 'atrule' && isNested(parent));
}

function unsupportedInAtRule({ name, params }, versions) {
  const rule = css['at-rules'][name];
  if (!isSupported(rule, versions)) return [`@${name}`];
  const conditions = [...params.matchAll(/\(([a-z-]+)/g)].map(([, condition]) => condition);
  return conditions.filter((condition) => !isSupported(rule?.[condition], versions));
}

const CHECKS = { decl: unsupportedInDeclaration, rule: unsupportedInRule, atrule: unsupportedInAtRule };

/**
 * Lists the features that a style sheet uses without a fallback, although one of the browsers lacks them.
 * @param {string} text
 * @param {Record<string, string>} versions The oldest version of each browser.
 * @returns {{ feature: string, line: number }[]}
 */
export function findUnsupported(text, versions) {
  const found = [];
  postcss.parse(text).walk((node) => {
    const features = CHECKS[node.type]?.(node, versions) ?? [];
    found.push(...features.map((feature) => ({ feature, line: node.source.start.line })));
  });
  return found;
}

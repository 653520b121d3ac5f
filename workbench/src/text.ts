// Reads and edits the scenario's YAML text. Every edit is a splice, so that comments and layout survive.
// Paths and values have ids and long forms, however the text spells them.
import {
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  parseDocument,
  visit,
  type YAMLMap,
  type YAMLSeq,
} from "yaml";

import { site, type Syntax } from "./site";
import { findImpliedKey, getInnerSyntax, Translator } from "./spelling";
import {
  asList,
  asMapping,
  asText,
  entries,
  get,
  getEntryId,
  isMapping,
  listScalars,
  type Mapping,
  type Path,
  type Value,
} from "./values";

/** A longer text, or one with more values, gets no form: rendering it would freeze the page. */
const MAX_CHARACTERS = 64_000;
const MAX_VALUES = 3_000;
const FREE_TEXT_KEYS = ["words", "name", "title", "text", "label", "why"];

/** A name that the text does not have yet. */
export function freshName(text: string, stem: string): string {
  let number = 1;
  while (text.includes(`${stem}-${number}`)) number++;
  return `${stem}-${number}`;
}

/** All scalars are strings, as in ipchain. Duplicate keys are left for Python to report. */
const parse = (text: string) => parseDocument(text, { schema: "failsafe", uniqueKeys: false, logLevel: "silent" });

/** By the rule of `is_needs_file` in Python. */
export const isNeedsFile = (text: string) => /^filings *:/m.test(text) && !/^offices *:/m.test(text);

/** A value in the text. */
interface Location {
  node: unknown;
  syntax: Syntax;
  translator: Translator;
  /** The key before it, unless it is an entry of a list. */
  keyNode?: unknown;
  /** True inside a short form, whose node it shares. */
  isImplied?: boolean;
}

/** The value as it is written. */
const toValue = (node: unknown) => ((isNode(node) && node.toJSON()) || "") as Value;

function locateRoot(text: string, node: unknown = parse(text).contents): Location {
  const syntax = isNeedsFile(text) ? site.syntax.needs : site.syntax.scenario;
  return { node, syntax, translator: new Translator(asMapping(toValue(node)), syntax) };
}

/** The values inside this one, each with its id or its index. */
function listChildren(parent: Location): [string | number, Location][] {
  const { node, syntax, translator } = parent;
  const impliedKey = findImpliedKey(toValue(node), syntax);
  if (impliedKey !== undefined) {
    return [[impliedKey, { ...parent, syntax: getInnerSyntax(syntax, impliedKey), isImplied: true }]];
  }
  if (isSeq(node)) return node.items.map((item, i) => [i, { node: item, syntax: syntax.item ?? syntax, translator }]);
  if (!isMap(node)) return [];
  return translator.readKeys(node.items.map(getKey), syntax).map(([, id], i) => {
    const pair = node.items[i];
    return [id, { node: pair?.value, keyNode: pair?.key, syntax: getInnerSyntax(syntax, id), translator }];
  });
}

const findChild = (parent: Location | undefined, key: string | number | undefined) =>
  parent && listChildren(parent).find(([childKey]) => childKey === key)?.[1];

const locate = (text: string, path: Path) => path.reduce<Location | undefined>(findChild, locateRoot(text));

/** Parse the text into plain values, with ids and long forms; null if it is not a YAML mapping, or is too large. */
export function parseValues(text: string): Mapping | null {
  if (text.length > MAX_CHARACTERS) return null;
  try {
    const document = parse(text);
    if (document.errors.length > 0 || !isMap(document.contents)) return null;
    const written = document.toJS({ maxAliasCount: 0 }) as Mapping;
    if (listScalars(written).length > MAX_VALUES) return null;

    const { syntax, translator } = locateRoot(text, document.contents);
    const data = asMapping(translator.read(written, syntax));
    return Array.isArray(data.parties) ? { ...data, parties: indexParties(data.parties) } : data;
  } catch {
    return null; // an alias, or nesting beyond the stack
  }
}

const indexParties = (parties: Value[]): Mapping => Object.fromEntries(parties.map(partyById));

/** An entry of a list of parties: `Alice`, `{name: Alice}`, `{id: alice}` or `Alice: {...}`. */
function partyById(party: Value): [string, Value] {
  if (!isMapping(party)) return [asText(party), {}];
  const { id, ...details } = party;
  const name = asText(id) || asText(party.name);
  const [key = "", below] = Object.entries(party)[0] ?? [];
  return name ? [name, details] : [key, below || {}];
}

/** Turn a list of parties into a mapping by id, if the path leads into it. */
function withPartiesById(text: string, [section, id]: Path): string {
  const parties = section === "parties" && id !== undefined ? locate(text, [section]) : undefined;
  return parties && isSeq(parties.node) ? replace(text, parties, indexParties(asList(toValue(parties.node)))) : text;
}

/** Write out what a value leaves implied, so that it can take another key or entry. Any other value stays as it is. */
function withLongForm(text: string, location: Location): string {
  const { node, syntax } = location;
  const written = toValue(node);
  const impliedKey = findImpliedKey(written, syntax);
  if (typeof impliedKey === "string") return replace(text, location, { [impliedKey]: written });
  // Among several entries, a bare value would be ambiguous: `load: [1/s, 5/s]`.
  const onlyEntry = isSeq(node) && node.items.length === 1 ? findChild(location, 0) : undefined;
  if (onlyEntry && isScalar(onlyEntry.node)) return withLongForm(text, onlyEntry);
  if (!isMap(node)) return impliedKey === undefined ? text : replace(text, location, [written]);

  const from = findStart(node);
  const to = findEnd(text, node);
  const source = text.slice(from, to);
  // In brackets, YAML needs no braces around a single pair.
  if (impliedKey === undefined) return node.flow && text[from] !== "{" ? splice(text, from, to, `{${source}}`) : text;
  return splice(text, from, to, node.flow ? `[${source}]` : `- ${source.replace(/\n(?=.)/g, "\n  ")}`);
}

/** Replace a value by one that is already spelled. */
function replace(text: string, { node, keyNode }: Location, written: Value): string {
  // A list or a group may begin on the line after its key, and no deeper than that.
  const followsKey = keyNode && isCollection(node) && !node.flow;
  const from = followsKey ? text.indexOf(":", findEnd(text, keyNode)) + 1 : findStart(node);
  const gap = text[from - 1] === ":" ? " " : "";
  const to = Math.max(from, findEnd(text, node));
  return splice(text, from, to, gap + formatFlow(written) + (text[to] === "#" ? " " : ""));
}

/** Replace the value at `path`, or add it with whatever is missing above it. Whatever is new is spelled with names. */
export function put(original: string, path: Path, value: Value): string {
  const text = withPartiesById(original, path);
  const parentPath = path.slice(0, -1);
  const key = path.at(-1) ?? "";
  const parent = locate(text, parentPath);
  const target = findChild(parent, key);

  const fitsShortForm = isScalar(target?.node) && asText(value) !== "";
  if (target?.node && (!target.isImplied || fitsShortForm)) {
    return replace(text, target, target.translator.keepSpelling(value, target.syntax, toValue(target.node)));
  }
  const expanded = parent ? withLongForm(text, parent) : text;
  if (expanded !== text) return put(expanded, path, value);
  if (!parent || !isCollection(parent.node) || isSeq(parent.node) !== (typeof key === "number")) {
    return put(text, parentPath, typeof key === "number" ? [value] : { [key]: value });
  }

  if (!target) return append(text, parent.node, String(key), value);

  // YAML allows a key without a colon or a value: `{crash}`.
  const keyEnd = findEnd(text, target.keyNode);
  return splice(text, keyEnd, keyEnd, `: ${formatFlow(value)}`);
}

/** Add a value that is already spelled to a mapping, under this key, or to a list. */
function append(text: string, parent: YAMLMap | YAMLSeq, key: string, value: Value): string {
  const last: unknown = parent.items.at(-1);
  const newEntry = isMap(parent) ? `${formatFlow(key)}: ${formatFlow(value)}` : formatFlow(value);
  if (parent.flow) {
    const offset = last ? findEnd(text, last) : findStart(parent) + 1;
    return splice(text, offset, offset, last ? `, ${newEntry}` : newEntry);
  }
  const indent = " ".repeat(findStart(parent) - lineStart(text, findStart(parent)));
  const offset = lineEnd(text, findEnd(text, last));
  if (isSeq(parent))
    return splice(text, offset, offset, `\n${isMap(last) && !last.flow ? "\n" : ""}${formatBlockItem(value, indent)}`);
  if (asList(value).some(isMapping)) {
    const items = asList(value).map((element) => formatBlockItem(element, `${indent}  `));
    return splice(text, offset, offset, `\n\n${indent}${key}:\n${items.join("\n")}`);
  }
  return splice(text, offset, offset, `\n${indent}${newEntry}`);
}

/** Remove the key or the entry at `path`. */
export function drop(original: string, path: Path): string {
  const text = withPartiesById(original, path);
  const parentPath = path.slice(0, -1);
  const key = path.at(-1);
  const location = locate(text, parentPath);
  const children = location ? listChildren(location) : [];
  const i = children.findIndex(([childKey]) => childKey === key);
  if (i < 0) return original;
  const parent = location?.node;
  if (children.length === 1 || !isCollection(parent)) {
    return parentPath.length === 1 ? drop(text, parentPath) : put(text, parentPath, typeof key === "number" ? [] : {});
  }

  const items: unknown[] = parent.items;
  if (parent.flow && i > 0) return splice(text, findEnd(text, items[i - 1]), findEnd(text, items[i]));
  if (parent.flow) return splice(text, findStart(items[0]), findStart(items[1]));
  const from = isSeq(parent) ? text.lastIndexOf("-", findStart(items[i]) - 1) : findStart(items[i]);
  const to = lineEnd(text, findEnd(text, items[i]));
  // The first key of an entry shares its line with the dash.
  if (text.slice(lineStart(text, from), from).trim()) return splice(text, from, to + text.slice(to).search(/\S/));
  return splice(text, lineStart(text, from), to + 1);
}

/** Add an entry to a top-level list, so that it becomes entry `i`. */
export function insert(text: string, list: string, i: number, entry: Value): string {
  const location = locate(text, [list]);
  const successor = findChild(location, i);
  if (!location || !successor) return put(text, [list, i], entry);
  const parent = location.node;
  if (successor.isImplied || !isSeq(parent)) return insert(withLongForm(text, location), list, i, entry);

  const next = successor.node;
  if (parent.flow) return splice(text, findStart(next), findStart(next), `${formatFlow(entry)}, `);
  const dash = text.lastIndexOf("-", findStart(next) - 1);
  const offset = lineStart(text, dash);
  return splice(text, offset, offset, `${formatBlockItem(entry, text.slice(offset, dash))}\n`);
}

/** The names of the steps, faults and settings that are switched off. */
export const switchedOff = (data: Mapping | null) => listScalars(get(data, ["switched_off"]));

/** Toggle a switch. */
export function withSwitchToggled(text: string, name: string): string {
  const off = switchedOff(parseValues(text));
  const nowOff = off.includes(name) ? off.filter((id) => id !== name) : [...off, name];
  return nowOff.length > 0 ? put(text, ["switched_off"], nowOff) : drop(text, ["switched_off"]);
}

/** Drop these values, each with its switch. */
export function withoutValues(text: string, paths: Path[]): string {
  const switches = paths.map((path) => path.join(".")).filter((name) => switchedOff(parseValues(text)).includes(name));
  return switches.reduce(withSwitchToggled, paths.reduceRight(drop, text));
}

/** Write out the implicit ids, which depend on position. Call this before entries are reordered. */
export function withIds(text: string, list: string): string {
  return entries(parseValues(text), list).reduce(
    (edited, entry, i) => (entry.id ? edited : put(edited, [list, i, "id"], getEntryId(list, entry, i))),
    text,
  );
}

/** Drop a step or a fault, with its switch and the changes under `but_for` that name it. */
export function dropEvent(text: string, path: Path): string {
  const data = parseValues(text);
  const id = asText(get(data, [...path, "id"]));
  const questions = Array.isArray(data?.ask) ? data.ask.map((_, i) => ["ask", i]) : [["ask"]];
  const stale = questions.flatMap((question) =>
    asList(get(data, [...question, "but_for"])).flatMap((change, i) =>
      id && asText(change).split(".")[0] === id ? [[...question, "but_for", i]] : [],
    ),
  );
  const switchedOn = switchedOff(data).includes(id) ? withSwitchToggled(text, id) : text;
  return [path, ...stale].reduceRight((edited, stalePath) => drop(edited, stalePath), switchedOn);
}

/** Exchange entry `i` of a top-level list with the later entry `j`. */
export function swap(text: string, list: string, i: number, j: number): string {
  const parent = locate(text, [list])?.node;
  if (!isSeq(parent) || i < 0 || j >= parent.items.length) return text;
  const span = (node: unknown): [number, number] => [
    findStart(node),
    parent.flow ? findEnd(text, node) : lineEnd(text, findEnd(text, node)),
  ];
  const [first, second] = [span(parent.items[i]), span(parent.items[j])];
  return splice(splice(text, ...second, text.slice(...first)), ...first, text.slice(...second));
}

/** Replace an id as a key, as a value, in a change (`central=DE`) or in a part (`mark/a`); not in prose or keywords. */
export function withIdReplaced(text: string, from: string, to: string): string {
  const offsets: number[] = [];
  const areKeys: boolean[] = [];
  visit(parse(text), {
    Scalar(role, node) {
      if (String(node.value).split("=").at(-1)?.split("/")[0] !== from) return;
      offsets.push(text.lastIndexOf(from, findEnd(text, node) - from.length));
      areKeys.push(role === "key");
    },
  });
  const paths = pathsAt(text, offsets);
  const isId = (path: Path, isKey?: boolean) => {
    if (path.some((key) => FREE_TEXT_KEYS.includes(String(key)))) return false;
    const syntax = locate(text, isKey ? path.slice(0, -1) : path)?.syntax;
    if (isKey) return !Object.hasOwn(syntax?.fields ?? {}, path.at(-1) ?? "");
    return !syntax?.scalar?.terms?.some((term) => term.includes(from));
  };
  return offsets
    .filter((_, i) => isId(paths[i] ?? [], areKeys[i]))
    .reduceRight((edited, offset) => splice(edited, offset, offset + from.length, to), text);
}

/** Convert Python's line and column to an offset. Python counts code points, JavaScript UTF-16 units. */
export function toOffset(text: string, line: number, column: number): number {
  const lines = text.split("\n");
  const before = lines.slice(0, line - 1).reduce((sum, previous) => sum + previous.length + 1, 0);
  return before + [...(lines[line - 1] ?? "")].slice(0, column - 1).join("").length;
}

/** The path of the innermost value at each offset. */
export function pathsAt(text: string, offsets: number[]): Path[] {
  const pathAt = (parent: Location, offset: number): Path => {
    const containsOffset = ({ node, keyNode, isImplied }: Location) =>
      findStart(isImplied ? node : (keyNode ?? node)) <= offset && offset <= findEnd(text, node ?? keyNode);
    const [key, child] = listChildren(parent).find(([, location]) => containsOffset(location)) ?? [];
    return key === undefined || !child ? [] : [key, ...pathAt(child, offset)];
  };
  const root = locateRoot(text);
  return offsets.map((offset) => pathAt(root, offset));
}

function formatFlow(value: Value): string {
  if (Array.isArray(value)) return `[${value.map(formatFlow).join(", ")}]`;
  if (isMapping(value)) return `{${formatPairs(value).join(", ")}}`;
  const isPlain = /^[\p{L}\p{N}+][\p{L}\p{N} ._%/()+-]*$/u.test(value) && !value.endsWith(" ");
  return isPlain ? value : JSON.stringify(value);
}

const formatPairs = (mapping: Mapping) =>
  Object.entries(mapping).map(([key, value]) => `${formatFlow(key)}: ${formatFlow(value ?? "")}`);

/** An entry of a list, with one line for each of its keys. */
function formatBlockItem(value: Value, indent: string): string {
  return `${indent}- ${isMapping(value) ? formatPairs(value).join(`\n${indent}  `) : formatFlow(value)}`;
}

const splice = (text: string, from: number, to: number, added = "") => text.slice(0, from) + added + text.slice(to);
const lineStart = (text: string, at: number) => (at === 0 ? 0 : text.lastIndexOf("\n", at - 1) + 1);
const lineEnd = (text: string, at: number) => `${text}\n`.indexOf("\n", at);
const getKey = (pair: unknown) => (isPair(pair) && isScalar(pair.key) ? String(pair.key.value) : "");

function findStart(node: unknown): number {
  if (isPair(node)) return findStart(node.key);
  return isNode(node) ? (node.range?.[0] ?? 0) : 0;
}

/** The offset at which a node ends, without the comments and the empty lines that follow. */
function findEnd(text: string, node: unknown): number {
  if (isPair(node)) return findEnd(text, node.value ?? node.key);
  if (isCollection(node) && !node.flow) return findEnd(text, node.items.at(-1));
  return isNode(node) ? text.slice(0, node.range?.[1]).trimEnd().length : 0;
}

// Reads and changes the scenario's text. Every change is a splice, so comments and layout survive.
import { isCollection, isMap, isNode, isPair, isScalar, isSeq, parseDocument, visit } from "yaml";

export type Value = string | Value[] | Mapping;
export interface Mapping {
  [key: string]: Value | undefined;
}
export type Path = (string | number)[];

/** A longer text, or one with more values, gets no sentences: drawing them would freeze the page. */
const MOST_CHARACTERS = 64_000;
const MOST_VALUES = 3_000;

export const isMapping = (value: unknown): value is Mapping =>
  typeof value === "object" && value !== null && !Array.isArray(value);
export const asList = (value: Value | undefined): Value[] => (Array.isArray(value) ? value : []);
export const asMapping = (value: Value | undefined): Mapping => (isMapping(value) ? value : {});
export const asText = (value: Value | undefined): string => (typeof value === "string" ? value : "");
export const within = (outer: Path, inner: Path) => outer.every((key, i) => key === inner[i]);

/** An entry of a table. The key may be anybody's text, such as `constructor`. */
export const own = <T>(table: Record<string, T>, key: string): T | undefined =>
  Object.hasOwn(table, key) ? table[key] : undefined;

export function get(value: Value | null | undefined, path: Path): Value | undefined {
  let inner = value ?? undefined;
  for (const key of path) inner = typeof key === "number" ? asList(inner)[key] : own(asMapping(inner), key);
  return inner;
}

export const entries = (data: Mapping | null, list: string) => asList(get(data, [list])).map(asMapping);

/** The id that ipchain gives a step or a fault. */
export const idOf = (list: string, entry: Mapping, i: number) =>
  asText(entry.id) || `${list.replace(/s$/, "")}-${i + 1}`;

export const isSame = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other);

/** A name that the text does not have yet. */
export function freshName(text: string, stem: string): string {
  let number = 1;
  while (text.includes(`${stem}-${number}`)) number++;
  return `${stem}-${number}`;
}

/** Every single value inside this one. */
export function leaves(value: Value | null | undefined): string[] {
  return typeof value === "string" ? [value] : Object.values(value ?? {}).flatMap(leaves);
}

/** All values are text, as in ipchain. Python judges repeated keys. */
const parse = (text: string) => parseDocument(text, { schema: "failsafe", uniqueKeys: false, logLevel: "silent" });

/** Second names that ipchain accepts for keys. */
const ALIASES: Record<string, string> = { nodes: "offices", transfer: "assign" };

/** The text with `offices` for `nodes`, `assign` for `transfer`, and the parties by id: the form that paths name. */
function inFormatWords(text: string): string {
  if (!/\b(?:nodes|transfer)["']? *:|\bparties["']? *:(?:\s|#.*\n)*[[-]/.test(text)) return text;
  const { contents, errors } = parse(text);
  if (errors.length > 0 || !isMap(contents)) return text;

  const itemsOf = (node: unknown): unknown[] => (isCollection(node) ? node.items : []);
  const ledgers = itemsOf(contents.get("ledgers", true)).map((pair) => (isPair(pair) ? pair.value : null));
  const splices: [number, number, string][] = [];
  for (const pair of [contents, ...ledgers, ...itemsOf(contents.get("steps", true))].flatMap(itemsOf)) {
    const key = own(ALIASES, keyOf(pair));
    if (key && isPair(pair)) splices.push([start(pair.key), end(text, pair.key), key]);
  }

  const parties = contents.get("parties", true);
  if (isSeq(parties)) {
    const byId = (parties.toJSON() as Value[]).map(partyById);
    const from = parties.flow ? start(parties) : (afterKey(text, ["parties"]) ?? start(parties));
    const group = flow(Object.fromEntries(byId));
    splices.push([from, end(text, parties), parties.flow ? group : ` ${group}`]);
  }
  return splices.sort((one, other) => other[0] - one[0]).reduce((left, change) => splice(left, ...change), text);
}

/** An entry of a list of parties: `Alice`, `{name: Alice}`, `{id: alice}` or `Alice: {...}`. */
function partyById(party: Value): [string, Value] {
  if (!isMapping(party)) return [asText(party), {}];
  const { id, ...details } = party;
  const name = asText(id) || asText(party.name);
  const [key = "", below] = Object.entries(party)[0] ?? [];
  return name ? [name, details] : [key, below || {}];
}

/** The text as plain values; null if it is no group of keys, or too large. */
export function read(text: string): Mapping | null {
  if (text.length > MOST_CHARACTERS) return null;
  try {
    const document = parse(inFormatWords(text));
    if (document.errors.length > 0 || !isMap(document.contents)) return null;
    const data = document.toJS({ maxAliasCount: 0 }) as Mapping;
    return leaves(data).length <= MOST_VALUES ? data : null;
  } catch {
    return null; // an alias, or nesting beyond the stack
  }
}

/** Replace the value at `path`, or add it with whatever is missing above it. */
export function put(original: string, path: Path, value: Value): string {
  const text = inFormatWords(original);
  const node = nodeAt(text, path);
  if (node) {
    // A list or a group may begin on the line after its key, and no deeper than that.
    const from = isCollection(node) && !node.flow ? (afterKey(text, path) ?? start(node)) : start(node);
    const gap = text[from - 1] === ":" ? " " : "";
    const to = Math.max(from, end(text, node));
    return splice(text, from, to, gap + flow(value) + (text[to] === "#" ? " " : ""));
  }
  const above = path.slice(0, -1);
  const key = path.at(-1) ?? "";
  const parent = nodeAt(text, above);
  if (!isCollection(parent) || isSeq(parent) !== (typeof key === "number")) {
    return put(text, above, typeof key === "number" ? [value] : { [key]: value });
  }
  const last: unknown = parent.items.at(-1);
  const written = isMap(parent) ? `${flow(String(key))}: ${flow(value)}` : flow(value);
  if (parent.flow) {
    const at = last ? end(text, last) : start(parent) + 1;
    return splice(text, at, at, last ? `, ${written}` : written);
  }
  const indent = " ".repeat(start(parent) - lineStart(text, start(parent)));
  const at = lineEnd(text, end(text, last));
  if (isSeq(parent)) return splice(text, at, at, `\n${isMap(last) && !last.flow ? "\n" : ""}${item(value, indent)}`);
  if (asList(value).some(isMapping)) {
    const items = asList(value).map((one) => item(one, `${indent}  `));
    return splice(text, at, at, `\n\n${indent}${key}:\n${items.join("\n")}`);
  }
  return splice(text, at, at, `\n${indent}${written}`);
}

/** Take the key or the entry at `path` away. */
export function drop(original: string, path: Path): string {
  const text = inFormatWords(original);
  const above = path.slice(0, -1);
  const key = path.at(-1);
  const parent = nodeAt(text, above);
  if (!isCollection(parent)) return text;
  const items: unknown[] = parent.items;
  const i = isSeq(parent) ? Number(key) : items.findIndex((pair) => keyOf(pair) === key);
  if (!items[i]) return text;
  if (items.length === 1) {
    return above.length === 1 ? drop(text, above) : put(text, above, isSeq(parent) ? [] : {});
  }
  if (parent.flow && i > 0) return splice(text, end(text, items[i - 1]), end(text, items[i]));
  if (parent.flow) return splice(text, start(items[0]), start(items[1]));
  const from = isSeq(parent) ? text.lastIndexOf("-", start(items[i]) - 1) : start(items[i]);
  const to = lineEnd(text, end(text, items[i]));
  // The first key of an entry shares its line with the dash.
  if (text.slice(lineStart(text, from), from).trim()) return splice(text, from, to + text.slice(to).search(/\S/));
  return splice(text, lineStart(text, from), to + 1);
}

/** Add an entry to a top-level list, so that it becomes entry `i`. */
export function insert(text: string, list: string, i: number, value: Value): string {
  const parent = nodeAt(text, [list]);
  const next: unknown = isSeq(parent) ? parent.items[i] : undefined;
  if (!isSeq(parent) || !next) return put(text, [list, i], value);
  if (parent.flow) return splice(text, start(next), start(next), `${flow(value)}, `);
  const dash = text.lastIndexOf("-", start(next) - 1);
  const at = lineStart(text, dash);
  return splice(text, at, at, `${item(value, text.slice(at, dash))}\n`);
}

/** The names of the steps, faults and settings that are switched off. */
export const switchedOff = (data: Mapping | null) => leaves(get(data, ["switched_off"]));

/** Turn a switch off, or on again. */
export function thrown(text: string, name: string): string {
  const off = switchedOff(read(text));
  const now = off.includes(name) ? off.filter((one) => one !== name) : [...off, name];
  return now.length > 0 ? put(text, ["switched_off"], now) : drop(text, ["switched_off"]);
}

/** An entry without an id is named after its place. So the ids are written before entries change places. */
export function withIds(text: string, list: string): string {
  return entries(read(text), list).reduce(
    (whole, entry, i) => (entry.id ? whole : put(whole, [list, i, "id"], idOf(list, entry, i))),
    text,
  );
}

/** Drop a step or a fault, with its switch and the changes under `but_for` that name it. */
export function dropEvent(text: string, path: Path): string {
  const data = read(text);
  const id = asText(get(data, [...path, "id"]));
  const questions = Array.isArray(data?.ask) ? data.ask.map((_, i) => ["ask", i]) : [["ask"]];
  const stale = questions.flatMap((question) =>
    asList(get(data, [...question, "but_for"])).flatMap((change, i) =>
      id && asText(change).split(".")[0] === id ? [[...question, "but_for", i]] : [],
    ),
  );
  const switchedOn = switchedOff(data).includes(id) ? thrown(text, id) : text;
  return [path, ...stale].reduceRight((left, one) => drop(left, one), switchedOn);
}

/** Exchange entry `i` of a top-level list with the later entry `j`. */
export function swap(text: string, list: string, i: number, j: number): string {
  const parent = nodeAt(text, [list]);
  if (!isSeq(parent) || i < 0 || j >= parent.items.length) return text;
  const span = (node: unknown): [number, number] => [
    start(node),
    parent.flow ? end(text, node) : lineEnd(text, end(text, node)),
  ];
  const [first, second] = [span(parent.items[i]), span(parent.items[j])];
  return splice(splice(text, ...second, text.slice(...first)), ...first, text.slice(...second));
}

/** Exchange a code wherever it is a key, a value or the value of a change such as `central=DE`; but not in words. */
export function renamed(text: string, from: string, to: string): string {
  const places: number[] = [];
  visit(parse(text), {
    Pair: (_, pair) =>
      ["words", "name", "title", "text", "say", "why"].includes(keyOf(pair)) ? visit.SKIP : undefined,
    Scalar(_, node) {
      if (String(node.value).split("=").at(-1) === from)
        places.push(text.lastIndexOf(from, end(text, node) - from.length));
    },
  });
  return places.reduceRight((left, at) => splice(left, at, at + from.length, to), text);
}

/** Where a position of Python is. Python counts lines and code points, JavaScript UTF-16 units. */
export function offsetOf(text: string, line: number, column: number): number {
  const lines = text.split("\n");
  const before = lines.slice(0, line - 1).reduce((sum, one) => sum + one.length + 1, 0);
  return before + [...(lines[line - 1] ?? "")].slice(0, column - 1).join("").length;
}

/** The path of the innermost value at each offset. */
export function pathsAt(text: string, offsets: number[]): Path[] {
  const pathAt = (node: unknown, at: number): Path => {
    if (!isCollection(node)) return [];
    const items: unknown[] = node.items;
    const i = items.findIndex((one) => start(one) <= at && at <= end(text, one));
    const found = items[i];
    if (!found) return [];
    return isPair(found)
      ? [own(ALIASES, keyOf(found)) ?? keyOf(found), ...pathAt(found.value, at)]
      : [i, ...pathAt(found, at)];
  };
  const { contents } = parse(text);
  return offsets.map((at) => pathAt(contents, at));
}

function flow(value: Value): string {
  if (Array.isArray(value)) return `[${value.map(flow).join(", ")}]`;
  if (isMapping(value)) return `{${pairs(value).join(", ")}}`;
  const isPlain = /^[\p{L}\p{N}+][\p{L}\p{N} ._%/()+-]*$/u.test(value) && !value.endsWith(" ");
  return isPlain ? value : JSON.stringify(value);
}

const pairs = (mapping: Mapping) => Object.entries(mapping).map(([key, one]) => `${flow(key)}: ${flow(one ?? "")}`);

/** An entry of a list, with one line for each of its keys. */
function item(value: Value, indent: string): string {
  return `${indent}- ${isMapping(value) ? pairs(value).join(`\n${indent}  `) : flow(value)}`;
}

const splice = (text: string, from: number, to: number, added = "") => text.slice(0, from) + added + text.slice(to);
const lineStart = (text: string, at: number) => (at === 0 ? 0 : text.lastIndexOf("\n", at - 1) + 1);
const lineEnd = (text: string, at: number) => `${text}\n`.indexOf("\n", at);
const keyOf = (pair: unknown) => (isPair(pair) && isScalar(pair.key) ? String(pair.key.value) : "");

function nodeAt(text: string, path: Path): unknown {
  const document = parse(text);
  return path.length > 0 ? document.getIn(path, true) : document.contents;
}

function afterKey(text: string, path: Path): number | undefined {
  const parent = nodeAt(text, path.slice(0, -1));
  const pair = isMap(parent) ? parent.items.find((one) => keyOf(one) === path.at(-1)) : undefined;
  return pair && text.indexOf(":", end(text, pair.key)) + 1;
}

function start(node: unknown): number {
  if (isPair(node)) return start(node.key);
  return isNode(node) ? (node.range?.[0] ?? 0) : 0;
}

/** Without the comments and the empty lines that follow. */
function end(text: string, node: unknown): number {
  if (isPair(node)) return end(text, node.value ?? node.key);
  if (isCollection(node) && !node.flow) return end(text, node.items.at(-1));
  return isNode(node) ? text.slice(0, node.range?.[1]).trimEnd().length : 0;
}

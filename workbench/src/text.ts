// Reads and edits the scenario's YAML text. Every edit is a splice, so that comments and layout survive.
import { isCollection, isMap, isNode, isPair, isScalar, isSeq, parseDocument, visit } from "yaml";

import {
  asList,
  asText,
  entries,
  get,
  getEntryId,
  getOwn,
  isMapping,
  listScalars,
  type Mapping,
  type Path,
  type Value,
} from "./values";

/** A longer text, or one with more values, gets no form: rendering it would freeze the page. */
const MAX_CHARACTERS = 64_000;
const MAX_VALUES = 3_000;

/** A name that the text does not have yet. */
export function freshName(text: string, stem: string): string {
  let number = 1;
  while (text.includes(`${stem}-${number}`)) number++;
  return `${stem}-${number}`;
}

/** All scalars are strings, as in ipchain. Duplicate keys are left for Python to report. */
const parse = (text: string) => parseDocument(text, { schema: "failsafe", uniqueKeys: false, logLevel: "silent" });

/** Aliases that ipchain accepts for keys. */
const ALIASES: Record<string, string> = { nodes: "offices", transfer: "assign" };

/** The text with `offices` for `nodes`, `assign` for `transfer`, and the parties by id: the form that paths name. */
function withCanonicalKeys(text: string): string {
  if (!/\b(?:nodes|transfer)["']? *:|\bparties["']? *:(?:\s|#.*\n)*[[-]/.test(text)) return text;
  const { contents, errors } = parse(text);
  if (errors.length > 0 || !isMap(contents)) return text;

  const itemsOf = (node: unknown): unknown[] => (isCollection(node) ? node.items : []);
  const ledgers = itemsOf(contents.get("ledgers", true)).map((pair) => (isPair(pair) ? pair.value : null));
  const splices: [number, number, string][] = [];
  for (const pair of [contents, ...ledgers, ...itemsOf(contents.get("steps", true))].flatMap(itemsOf)) {
    const key = getOwn(ALIASES, getKey(pair));
    if (key && isPair(pair)) splices.push([findStart(pair.key), findEnd(text, pair.key), key]);
  }

  const parties = contents.get("parties", true);
  if (isSeq(parties)) {
    const byId = (parties.toJSON() as Value[]).map(partyById);
    const from = parties.flow ? findStart(parties) : (findOffsetAfterKey(text, ["parties"]) ?? findStart(parties));
    const group = formatFlow(Object.fromEntries(byId));
    splices.push([from, findEnd(text, parties), parties.flow ? group : ` ${group}`]);
  }
  return splices
    .sort((first, second) => second[0] - first[0])
    .reduce((edited, change) => splice(edited, ...change), text);
}

/** An entry of a list of parties: `Alice`, `{name: Alice}`, `{id: alice}` or `Alice: {...}`. */
function partyById(party: Value): [string, Value] {
  if (!isMapping(party)) return [asText(party), {}];
  const { id, ...details } = party;
  const name = asText(id) || asText(party.name);
  const [key = "", below] = Object.entries(party)[0] ?? [];
  return name ? [name, details] : [key, below || {}];
}

/** Parse the text into plain values; null if it is not a YAML mapping, or is too large. */
export function parseValues(text: string): Mapping | null {
  if (text.length > MAX_CHARACTERS) return null;
  try {
    const document = parse(withCanonicalKeys(text));
    if (document.errors.length > 0 || !isMap(document.contents)) return null;
    const data = document.toJS({ maxAliasCount: 0 }) as Mapping;
    return listScalars(data).length <= MAX_VALUES ? data : null;
  } catch {
    return null; // an alias, or nesting beyond the stack
  }
}

/** Replace the value at `path`, or add it with whatever is missing above it. */
export function put(original: string, path: Path, value: Value): string {
  const text = withCanonicalKeys(original);
  const node = nodeAt(text, path);
  if (node) {
    // A list or a group may begin on the line after its key, and no deeper than that.
    const from =
      isCollection(node) && !node.flow ? (findOffsetAfterKey(text, path) ?? findStart(node)) : findStart(node);
    const gap = text[from - 1] === ":" ? " " : "";
    const to = Math.max(from, findEnd(text, node));
    return splice(text, from, to, gap + formatFlow(value) + (text[to] === "#" ? " " : ""));
  }
  const parentPath = path.slice(0, -1);
  const key = path.at(-1) ?? "";
  const parent = nodeAt(text, parentPath);
  if (!isCollection(parent) || isSeq(parent) !== (typeof key === "number")) {
    return put(text, parentPath, typeof key === "number" ? [value] : { [key]: value });
  }
  const last: unknown = parent.items.at(-1);
  const newEntry = isMap(parent) ? `${formatFlow(String(key))}: ${formatFlow(value)}` : formatFlow(value);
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
  const text = withCanonicalKeys(original);
  const parentPath = path.slice(0, -1);
  const key = path.at(-1);
  const parent = nodeAt(text, parentPath);
  if (!isCollection(parent)) return text;
  const items: unknown[] = parent.items;
  const i = isSeq(parent) ? Number(key) : items.findIndex((pair) => getKey(pair) === key);
  if (!items[i]) return text;
  if (items.length === 1) {
    return parentPath.length === 1 ? drop(text, parentPath) : put(text, parentPath, isSeq(parent) ? [] : {});
  }
  if (parent.flow && i > 0) return splice(text, findEnd(text, items[i - 1]), findEnd(text, items[i]));
  if (parent.flow) return splice(text, findStart(items[0]), findStart(items[1]));
  const from = isSeq(parent) ? text.lastIndexOf("-", findStart(items[i]) - 1) : findStart(items[i]);
  const to = lineEnd(text, findEnd(text, items[i]));
  // The first key of an entry shares its line with the dash.
  if (text.slice(lineStart(text, from), from).trim()) return splice(text, from, to + text.slice(to).search(/\S/));
  return splice(text, lineStart(text, from), to + 1);
}

/** Add an entry to a top-level list, so that it becomes entry `i`. */
export function insert(text: string, list: string, i: number, value: Value): string {
  const parent = nodeAt(text, [list]);
  const next: unknown = isSeq(parent) ? parent.items[i] : undefined;
  if (!isSeq(parent) || !next) return put(text, [list, i], value);
  if (parent.flow) return splice(text, findStart(next), findStart(next), `${formatFlow(value)}, `);
  const dash = text.lastIndexOf("-", findStart(next) - 1);
  const offset = lineStart(text, dash);
  return splice(text, offset, offset, `${formatBlockItem(value, text.slice(offset, dash))}\n`);
}

/** The names of the steps, faults and settings that are switched off. */
export const switchedOff = (data: Mapping | null) => listScalars(get(data, ["switched_off"]));

/** Toggle a switch. */
export function withSwitchToggled(text: string, name: string): string {
  const off = switchedOff(parseValues(text));
  const nowOff = off.includes(name) ? off.filter((id) => id !== name) : [...off, name];
  return nowOff.length > 0 ? put(text, ["switched_off"], nowOff) : drop(text, ["switched_off"]);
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
  const parent = nodeAt(text, [list]);
  if (!isSeq(parent) || i < 0 || j >= parent.items.length) return text;
  const span = (node: unknown): [number, number] => [
    findStart(node),
    parent.flow ? findEnd(text, node) : lineEnd(text, findEnd(text, node)),
  ];
  const [first, second] = [span(parent.items[i]), span(parent.items[j])];
  return splice(splice(text, ...second, text.slice(...first)), ...first, text.slice(...second));
}

/** Replace an office code as a key, as a value, or in a change such as `central=DE`; but not in free text. */
export function withOfficeReplaced(text: string, from: string, to: string): string {
  const offsets: number[] = [];
  visit(parse(text), {
    Pair: (_, pair) =>
      ["words", "name", "title", "text", "say", "why"].includes(getKey(pair)) ? visit.SKIP : undefined,
    Scalar(_, node) {
      if (String(node.value).split("=").at(-1) === from)
        offsets.push(text.lastIndexOf(from, findEnd(text, node) - from.length));
    },
  });
  return offsets.reduceRight((edited, offset) => splice(edited, offset, offset + from.length, to), text);
}

/** Convert Python's line and column to an offset. Python counts code points, JavaScript UTF-16 units. */
export function toOffset(text: string, line: number, column: number): number {
  const lines = text.split("\n");
  const before = lines.slice(0, line - 1).reduce((sum, previous) => sum + previous.length + 1, 0);
  return before + [...(lines[line - 1] ?? "")].slice(0, column - 1).join("").length;
}

/** The path of the innermost value at each offset. */
export function pathsAt(text: string, offsets: number[]): Path[] {
  const pathAt = (node: unknown, offset: number): Path => {
    if (!isCollection(node)) return [];
    const items: unknown[] = node.items;
    const i = items.findIndex((child) => findStart(child) <= offset && offset <= findEnd(text, child));
    const containing = items[i];
    if (!containing) return [];
    return isPair(containing)
      ? [getOwn(ALIASES, getKey(containing)) ?? getKey(containing), ...pathAt(containing.value, offset)]
      : [i, ...pathAt(containing, offset)];
  };
  const { contents } = parse(text);
  return offsets.map((offset) => pathAt(contents, offset));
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

function nodeAt(text: string, path: Path): unknown {
  const document = parse(text);
  return path.length > 0 ? document.getIn(path, true) : document.contents;
}

function findOffsetAfterKey(text: string, path: Path): number | undefined {
  const parent = nodeAt(text, path.slice(0, -1));
  const pair = isMap(parent) ? parent.items.find((one) => getKey(one) === path.at(-1)) : undefined;
  return pair && text.indexOf(":", findEnd(text, pair.key)) + 1;
}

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

// Reads a scenario's values for the page, which knows only names and long forms. The text may have synonyms and short
// forms. The counterpart of ipchain/scenario/reading/translation.py.
import { site, type Spellings, type Syntax } from "./site";
import {
  asList,
  asMapping,
  get,
  getEntryId,
  getOwn,
  isMapping,
  isSame,
  type Mapping,
  type Path,
  type Value,
} from "./values";

/** A switch or a change may begin with the id of an entry of these lists. */
const EVENT_LISTS = ["steps", "faults", "load"];

/** The syntax of the entry or the value under this key, which is a name. Empty for an unknown key. */
export function getInnerSyntax(syntax: Syntax, key: string | number): Syntax {
  if (typeof key === "number") return syntax.item ?? {};
  return getOwn(syntax.fields ?? {}, key) ?? syntax.value ?? {};
}

/**
 * The key that a short form leaves out: 0 for one entry in place of a list, or `probability` for the value of `loss: 10%`.
 * Undefined if the value is in a long form.
 */
export function findImpliedKey(written: Value | undefined, syntax: Syntax): string | number | undefined {
  if (!written) return undefined;
  if (isMapping(written)) return !syntax.key && isEntryOf(written, syntax.item ?? {}) ? 0 : undefined;
  if (Array.isArray(written)) return syntax.item ? undefined : syntax.impliedKey;
  if (syntax.scalar) return undefined;
  return syntax.item?.impliedKey ? 0 : syntax.impliedKey;
}

/** False for a mapping of several entries by name, such as `{first: {...}, second: {...}}`. */
const isEntryOf = (written: Mapping, item: Syntax) =>
  item.value !== undefined || Object.keys(written).some((key) => hasField(item, key));

const hasField = ({ key: spellings, fields = {} }: Syntax, key: string) =>
  Object.hasOwn(fields, translateWord(key, spellings));

/** The dotted paths that a scenario compares: under `compare` or `sweep`, or by a list in place of one value. */
export function listComparedPaths(data: Mapping | null): string[] {
  const { scenario } = site.syntax;
  const axes = [get(data, ["compare", "axes"]), data?.sweep].flatMap((section) => flattenPaths(asMapping(section)));
  const paths = [
    ...axes.map((keys) => translateKeys(keys, scenario)),
    ...findListsInPlaceOfValues(data ?? {}, scenario),
  ];
  return paths.map((path) => path.join("."));
}

/** The paths in a mapping whose keys may be dotted or nested. */
function flattenPaths(mapping: Mapping): string[][] {
  return Object.entries(mapping).flatMap(([key, value]) => {
    const innerPaths = isMapping(value) ? flattenPaths(value) : [[]];
    return innerPaths.map((innerPath) => [...key.split("."), ...innerPath]);
  });
}

function findListsInPlaceOfValues(value: Value | undefined, syntax: Syntax): Path[] {
  if (Array.isArray(value) && !syntax.item) return syntax.scalar ? [[]] : [];
  const children = Array.isArray(value) ? [...value.entries()] : Object.entries(asMapping(value));
  return children.flatMap(([key, child]) =>
    findListsInPlaceOfValues(child, getInnerSyntax(syntax, key)).map((path) => [key, ...path]),
  );
}

/** Translates the values of one file. It needs the whole file, because the author's own ids are never translated. */
export class Translator {
  private events: Map<string, ListedEvent> | undefined;

  constructor(
    private readonly file: Mapping,
    private readonly root: Syntax,
  ) {}

  /** Expand the short forms in a written value, and replace synonyms by names. */
  read(written: Value, syntax: Syntax): Value {
    const impliedKey = findImpliedKey(written, syntax);
    if (impliedKey !== undefined) {
      const inner = this.read(written, getInnerSyntax(syntax, impliedKey));
      return typeof impliedKey === "number" ? [inner] : { [impliedKey]: inner };
    }
    if (typeof written === "string") return this.translateScalar(written, syntax);
    if (Array.isArray(written)) return written.map((item) => this.read(item, syntax.item ?? syntax));

    const keys = this.readKeys(Object.keys(written), syntax);
    return Object.fromEntries(
      keys.map(([key, name]) => [name, this.read(written[key] ?? "", getInnerSyntax(syntax, name))]),
    );
  }

  /** Pair each written key with its name. Of two spellings of one key, the second stays as it is: Python reports it. */
  readKeys(keys: string[], syntax: Syntax): [key: string, name: string][] {
    const usedNames = new Set(keys);
    return keys.map((key) => {
      const name = this.translate(key, syntax.key);
      if (usedNames.has(name)) return [key, key];
      usedNames.add(name);
      return [key, name];
    });
  }

  /** Give whatever a new value shares with the written value `replaced` the spelling that it has there. */
  keepSpelling(value: Value, syntax: Syntax, replaced: Value | undefined): Value {
    if (replaced === undefined) return value;
    if (isSame(this.read(replaced, syntax), value)) return replaced;
    if (typeof value === "string") return value;
    if (Array.isArray(value)) {
      const itemSyntax = syntax.item ?? syntax;
      const oldItems = [replaced].flat();
      const oldItemsByValue = new Map(oldItems.map((old) => [JSON.stringify(this.read(old, itemSyntax)), old]));
      return value.map((item) => oldItemsByValue.get(JSON.stringify(item)) ?? item);
    }

    const oldValues = asMapping(replaced);
    const oldKeys = new Map(this.readKeys(Object.keys(oldValues), syntax).map(([key, name]) => [name, key]));
    const pairs = Object.entries(value).map(([name, inner = ""]): [string, Value] => {
      const key = oldKeys.get(name) ?? name;
      return [key, this.keepSpelling(inner, getInnerSyntax(syntax, name), getOwn(oldValues, key))];
    });
    return Object.fromEntries(pairs);
  }

  private translateScalar(text: string, syntax: Syntax): string {
    return this.translate(text, syntax.scalar ?? syntax.item?.scalar);
  }

  private translate(text: string, spellings: Spellings | undefined): string {
    const translated = translateWord(text, spellings);
    return spellings?.isPath ? this.translateChange(translated) : translated;
  }

  /** Translate the path in `consensus.algorithm=pbft`, or in `outage.duration=5 s` for a fault with this id. */
  private translateChange(text: string): string {
    const path = text.split("=")[0]?.trim() ?? "";
    const keys = path.split(".");
    const eventIndex = EVENT_LISTS.includes(keys[0] ?? "") ? 1 : 0;
    this.events ??= this.indexEvents();
    const event = this.events.get(keys[eventIndex] ?? "");
    const translated = event
      ? [...keys.slice(0, eventIndex + 1), ...translateKeysOfEvent(keys.slice(eventIndex + 1), event)]
      : translateKeys(keys, this.root);
    return text.replace(path, () => translated.join("."));
  }

  private indexEvents(): Map<string, ListedEvent> {
    const events = new Map<string, ListedEvent>();
    for (const [key, list] of this.readKeys(Object.keys(this.file), this.root)) {
      if (!EVENT_LISTS.includes(list)) continue;
      const listSyntax = getInnerSyntax(this.root, list);
      const values = asList(this.read(this.file[key] ?? "", listSyntax)).map(asMapping);
      const syntax = getInnerSyntax(listSyntax, 0);
      for (const [i, value] of values.entries()) events.set(getEntryId(list, value, i), { value, syntax });
    }
    return events;
  }
}

interface ListedEvent {
  value: Mapping;
  syntax: Syntax;
}

/** A change may leave out the verb of its step or fault. */
function translateKeysOfEvent(keys: string[], { value, syntax }: ListedEvent): string[] {
  const verbSyntaxes = Object.keys(value).map((key) => getInnerSyntax(syntax, key));
  const owner = [syntax, ...verbSyntaxes].find((candidate) => hasField(candidate, keys[0] ?? ""));
  return translateKeys(keys, owner ?? {});
}

function translateKeys([key, ...innerKeys]: string[], syntax: Syntax): string[] {
  if (key === undefined) return [];
  // An entry of a list is named by its id or its number.
  const isEntry = syntax.item && (!syntax.key || /^\d+$/.test(key));
  if (isEntry) return [key, ...translateKeys(innerKeys, getInnerSyntax(syntax, 0))];
  const name = translateWord(key, syntax.key);
  return [name, ...translateKeys(innerKeys, getInnerSyntax(syntax, name))];
}

/** Translate a keyword, or the metric that begins a text such as `commit_latency.p95`. */
function translateWord(text: string, spellings: Spellings | undefined): string {
  const findTerm = (word: string) => spellings?.terms?.find((term) => term.includes(word));
  return findTerm(text)?.[0] ?? text.replace(/^[^. ]+/, (word) => findTerm(word)?.[0] ?? word);
}

// Translates a scenario's values between the page, which knows only ids and long forms, and the text, which may have
// names, synonyms and short forms. The counterpart of ipchain/scenario/reading/translation.py.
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

/** The position of a spelling in a term. */
const ID = 0;
const NAME = 1;
type Form = typeof ID | typeof NAME;

/** A switch or a change may begin with the id of an entry of these lists. */
const EVENT_LISTS = ["steps", "faults", "load"];

/** The syntax of the entry or the value under this key, which is an id. Empty for an unknown key. */
export function getInnerSyntax(syntax: Syntax, key: string | number): Syntax {
  if (typeof key === "number") return syntax.item ?? {};
  return getOwn(syntax.fields ?? {}, key) ?? syntax.value ?? {};
}

/**
 * The key that a short form leaves out: 0 for one entry in place of a list, or `share` for the value of `loss: 10%`.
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
  Object.hasOwn(fields, translateWord(key, spellings, ID));

/** The dotted paths that a scenario compares: under `compare` or `sweep`, or by a list in place of one value. */
export function listComparedPaths(data: Mapping | null): string[] {
  const { scenario } = site.syntax;
  const axes = [get(data, ["compare", "axes"]), data?.sweep].flatMap((section) => flattenPaths(asMapping(section)));
  const paths = [
    ...axes.map((keys) => translateKeys(keys, scenario, ID)),
    ...findListsInPlaceOfValues(data ?? {}, scenario),
  ];
  return paths.map((path) => path.join("."));
}

/** The dotted path of a setting, with names. */
export const spellSetting = (path: string) => translateKeys(path.split("."), site.syntax.scenario, NAME).join(".");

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

  /** Expand the short forms in a written value, and replace names and synonyms by ids. */
  read(written: Value, syntax: Syntax): Value {
    const impliedKey = findImpliedKey(written, syntax);
    if (impliedKey !== undefined) {
      const inner = this.read(written, getInnerSyntax(syntax, impliedKey));
      return typeof impliedKey === "number" ? [inner] : { [impliedKey]: inner };
    }
    if (typeof written === "string") return this.translateScalar(written, syntax, ID);
    if (Array.isArray(written)) return written.map((item) => this.read(item, syntax.item ?? syntax));

    const ids = this.readKeys(Object.keys(written), syntax);
    return Object.fromEntries(ids.map(([key, id]) => [id, this.read(written[key] ?? "", getInnerSyntax(syntax, id))]));
  }

  /** Pair each written key with its id. Of two spellings of one key, the second stays as it is: Python reports it. */
  readKeys(keys: string[], syntax: Syntax): [key: string, id: string][] {
    const usedIds = new Set(keys);
    return keys.map((key) => {
      const id = this.translate(key, syntax.key, ID);
      if (usedIds.has(id)) return [key, key];
      usedIds.add(id);
      return [key, id];
    });
  }

  /** Replace the ids in a value by names. Whatever it shares with the written value `replaced` keeps its spelling. */
  spell(value: Value, syntax: Syntax, replaced?: Value): Value {
    if (replaced !== undefined && isSame(this.read(replaced, syntax), value)) return replaced;
    if (typeof value === "string") return this.translateScalar(value, syntax, NAME);
    if (Array.isArray(value)) {
      const itemSyntax = syntax.item ?? syntax;
      const oldItems = replaced === undefined ? [] : [replaced].flat();
      const oldItemsByValue = new Map(oldItems.map((old) => [JSON.stringify(this.read(old, itemSyntax)), old]));
      return value.map((item) => oldItemsByValue.get(JSON.stringify(item)) ?? this.spell(item, itemSyntax));
    }

    const oldValues = asMapping(replaced);
    const oldKeys = new Map(this.readKeys(Object.keys(oldValues), syntax).map(([key, id]) => [id, key]));
    const pairs = Object.entries(value).map(([id, inner = ""]): [string, Value] => {
      const key = oldKeys.get(id) ?? this.spellKey(id, syntax);
      return [key, this.spell(inner, getInnerSyntax(syntax, id), getOwn(oldValues, key))];
    });
    return Object.fromEntries(pairs);
  }

  spellKey(id: string, syntax: Syntax): string {
    return this.translate(id, syntax.key, NAME);
  }

  private translateScalar(text: string, syntax: Syntax, form: Form): string {
    return this.translate(text, syntax.scalar ?? syntax.item?.scalar, form);
  }

  private translate(text: string, spellings: Spellings | undefined, form: Form): string {
    const translated = translateWord(text, spellings, form);
    return spellings?.isPath ? this.translateChange(translated, form) : translated;
  }

  /** Translate the path in `consensus.protocol=pbft`, or in `outage.probability=5 %` for a fault with this id. */
  private translateChange(text: string, form: Form): string {
    const path = text.split("=")[0]?.trim() ?? "";
    const keys = path.split(".");
    const eventIndex = EVENT_LISTS.includes(keys[0] ?? "") ? 1 : 0;
    this.events ??= this.indexEvents();
    const event = this.events.get(keys[eventIndex] ?? "");
    const translated = event
      ? [...keys.slice(0, eventIndex + 1), ...translateKeysOfEvent(keys.slice(eventIndex + 1), event, form)]
      : translateKeys(keys, this.root, form);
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
function translateKeysOfEvent(keys: string[], { value, syntax }: ListedEvent, form: Form): string[] {
  const verbSyntaxes = Object.keys(value).map((key) => getInnerSyntax(syntax, key));
  const owner = [syntax, ...verbSyntaxes].find((candidate) => hasField(candidate, keys[0] ?? ""));
  return translateKeys(keys, owner ?? {}, form);
}

function translateKeys([key, ...innerKeys]: string[], syntax: Syntax, form: Form): string[] {
  if (key === undefined) return [];
  // An entry of a list is named by its id or its number.
  const isEntry = syntax.item && (!syntax.key || /^\d+$/.test(key));
  if (isEntry) return [key, ...translateKeys(innerKeys, getInnerSyntax(syntax, 0), form)];
  const innerSyntax = getInnerSyntax(syntax, translateWord(key, syntax.key, ID));
  return [translateWord(key, syntax.key, form), ...translateKeys(innerKeys, innerSyntax, form)];
}

/** Translate a keyword, or the metric that begins a text such as `commit_latency.p95`. */
function translateWord(text: string, spellings: Spellings | undefined, form: Form): string {
  const findTerm = (word: string) => spellings?.terms?.find((term) => term.includes(word));
  return findTerm(text)?.[form] ?? text.replace(/^[^. ]+/, (word) => findTerm(word)?.[form] ?? word);
}

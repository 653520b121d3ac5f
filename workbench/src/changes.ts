// The changes that the controls make to a story, each with what must follow from it.
import { choiceOf, firstValue, formOf, officeName, officesOf, wordOf } from "./options";
import { type Group, type Key, type Shape, site } from "./site";
import type { Story } from "./story";
import {
  asList,
  asMapping,
  asText,
  drop,
  entries,
  freshName,
  get,
  idOf,
  isMapping,
  leaves,
  type Mapping,
  type Path,
  put,
  renamed,
  read,
  type Value,
} from "./text";
import { say } from "./words";

/** The filings that a new member of a needs file starts with. */
export const FIRST_FILINGS = "10000";

/** Write one slot, or take it away. */
export function write(story: Story, path: Path, value: Value | undefined, base = story.text): void {
  let text = value === undefined ? drop(base, path) : put(base, path, value);
  const above = path.slice(0, -1);
  const written = String(path.at(-1));
  const parent = shapeAt(read(text) ?? {}, above);
  if (value !== undefined && (parent?.is === "group" || parent?.is === "choice")) {
    const rivals = parent.exclusive.filter((keys) => keys.includes(written)).flat();
    const isOfOtherModel = (key: Key) => written === "model" && !fitsModel(key, asText(value));
    for (const key of parent.keys.filter((one) => rivals.includes(one.key) || isOfOtherModel(one))) {
      if (key.key !== written) text = drop(text, [...above, key.key]);
    }
  }
  const [list = "", i = 0, key] = path;
  if (list === "steps" || list === "faults") {
    // The author's caption would now tell another story.
    const word = wordOf(list, asMapping(get(story.data, [list, i])));
    if (key === word?.key) text = drop(text, [list, i, "say"]);
  }
  story.edit(withNamedIds(text, story, value));
}

export const fitsModel = (key: Key, model: string) => key.models.length === 0 || key.models.includes(model);

/** A step that a slot names needs its id in writing. */
function withNamedIds(text: string, story: Story, value: Value | undefined): string {
  const named = leaves(value);
  return entries(story.data, "steps").reduce(
    (whole, step, i) =>
      !step.id && named.includes(idOf("steps", step, i))
        ? put(whole, ["steps", i, "id"], idOf("steps", step, i))
        : whole,
    text,
  );
}

/** The shape of the value at this path, in the form that it is written in. */
function shapeAt(data: Mapping, path: Path): Shape | undefined {
  if (path.length === 0) return { is: "group", keys: site.scenario, exclusive: [] };
  const key = keyAt(data, path);
  return key && formOf(key.shape, get(data, path));
}

/** The key of the format at this path. An entry of a list or a table has the key above it, with its own shape. */
export function keyAt(data: Mapping | null, path: Path): Key | undefined {
  const name = path.at(-1);
  if (path.length <= 1) return site.scenario.find(({ key }) => key === name);
  const outer = keyAt(data, path.slice(0, -1));
  const shape = outer && formOf(outer.shape, get(data, path.slice(0, -1)));
  if (!outer || !shape) return undefined;
  if (shape.is === "list" || shape.is === "keyed") return { ...outer, default: "", shape: shape.of };
  const keys = shape.is === "choice" ? [...shape.keys, ...shape.words] : shape.is === "group" ? shape.keys : [];
  return keys.find(({ key }) => key === name);
}

/** A key that can be added to a row. */
export interface Detail {
  key: Key;
  add: () => void;
}

/** The keys that the value at `path` could have too. One in its short form, such as `raft`, then becomes a group. */
export function detailsOf(story: Story, shape: Shape, path: Path, byDefault: Value = ""): Detail[] {
  const forms = shape.is === "either" ? shape.forms : [shape];
  const group = forms.find((form): form is Group => form.is === "group");
  const value = get(story.data, path) ?? byDefault;
  const form = JSON.stringify(formOf(shape, value));
  const short = group?.keys.find((key) => JSON.stringify(key.shape) === form) ?? group?.keys[0];
  if (!group || !short) return [];
  const long = isMapping(value) ? value : { [short.key]: value };
  const model = asText(long.model) || asText(byDefault);
  return group.keys
    .filter((key) => !Object.hasOwn(long, key.key) && fitsModel(key, model))
    .map((key) => ({
      key,
      add: () => {
        const first = firstValue(story, key);
        const isRival = group.exclusive.some((keys) => keys.includes(key.key) && keys.includes(short.key));
        if (isMapping(value)) write(story, [...path, key.key], first);
        else write(story, path, { ...(isRival ? {} : long), [key.key]: first });
      },
    }));
}

/** A step follows the last one. A fault takes a fifth of the run, early in it. */
export function addRow(story: Story, list: string, word: Key): void {
  const tenthS = Math.max(1, Math.floor((story.now?.answer.durationS ?? 100) / 10));
  const span = (seconds: number) => (seconds % 60 === 0 ? `${seconds / 60} min` : `${seconds} s`);
  const row = {
    id: freshName(story.text, word.key),
    ...(lasts(list, word) ? { at: span(tenthS), for: span(2 * tenthS) } : {}),
    [word.key]: firstValue(story, word),
  };
  story.edit(withNamedIds(put(story.text, [list, entries(story.data, list).length], row), story, row));
}

/** True for a fault that has a beginning and may have an end. */
export function lasts(list: string, word: Key): boolean {
  const hasOwnTimes = word.shape.is === "group" && word.shape.keys.some(({ key }) => key === "count");
  return choiceOf(list).keys.some(({ key }) => key === "for") && !hasOwnTimes;
}

export function addParty(story: Story): void {
  const id = freshName(story.text, "party");
  const name = say("party-number", { number: id.replace("party-", "") });
  story.edit(put(story.text, ["parties", id], { name }));
}

/** Add the office with these details, or take it away. A fault that divides all offices into groups keeps doing so. */
export function tickOffice(story: Story, code: string, details?: Mapping): void {
  story.edit(ticked(story, code, details));
}

/** The text in which this office takes part. A member of a needs file starts with some filings. */
export function withOffice(story: Story, code: string): string {
  if (officesOf(story.data).includes(code) || get(story.data, ["joining", code])) return story.text;
  return story.isNeeds ? put(story.text, ["filings", code], FIRST_FILINGS) : ticked(story, code);
}

/** The whole story at another office. The author's captions of what is moved would name the earlier one. */
export function moveStory(story: Story, from: string, to: string): void {
  const captions = ["steps", "faults"].flatMap((list) =>
    entries(story.data, list).flatMap((entry, i) => (leaves(entry).includes(from) ? [[list, i, "say"]] : [])),
  );
  const text = renamed(
    captions.reduce((left, path) => drop(left, path), story.text),
    from,
    to,
  );
  const title = asText(story.data?.title);
  const [was, is] = [officeName(story.data, from), officeName(story.data, to)];
  story.edit(title.includes(was) ? put(text, ["title"], title.replaceAll(was, is)) : text);
}

function ticked(story: Story, code: string, details?: Mapping): string {
  const before = officesOf(story.data);
  const isAdded = !before.includes(code);
  const wasKeyed = isMapping(get(story.data, ["offices"]));
  const isKeyed = wasKeyed || details !== undefined;
  let { text } = story;
  if (isKeyed && !wasKeyed) text = put(text, ["offices"], Object.fromEntries(before.map((one) => [one, {}])));
  const path = ["offices", isKeyed ? code : isAdded ? before.length : before.indexOf(code)];
  text = isAdded ? put(text, path, isKeyed ? (details ?? {}) : code) : drop(text, path);
  for (const [at, groups] of divisions(get(story.data, ["faults"]), ["faults"], before)) {
    const largest = groups.reduce((one, other) => (other.length > one.length ? other : one));
    const group = groups.find((one) => one.includes(code)) ?? largest;
    const place = [...at, groups.indexOf(group)];
    if (isAdded && !group.includes(code)) text = put(text, [...place, group.length], code);
    if (!isAdded) text = drop(text, group.length === 1 ? place : [...place, group.indexOf(code)]);
  }
  return text;
}

export function addInventedOffice(story: Story, code: string): void {
  const near = officesOf(story.data).find((one) => Object.hasOwn(site.offices, one)) ?? "EM";
  tickOffice(story, code, { name: say("invented-name", { code }), near });
}

/** Every list of lists below this value that holds all these offices. */
function* divisions(value: Value | undefined, path: Path, offices: string[]): Generator<[Path, Value[][]]> {
  const items = asList(value);
  if (items.length > 0 && items.every(Array.isArray)) {
    if (offices.every((code) => leaves(items).includes(code))) yield [path, items.map(asList)];
    return;
  }
  for (const [i, item] of items.entries()) yield* divisions(item, [...path, i], offices);
  for (const [key, item] of Object.entries(asMapping(value))) yield* divisions(item, [...path, key], offices);
}

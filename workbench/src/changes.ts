// The edits that the form's controls make to a story's text, each with the further edits that it requires.
import { chooseFaultTimes, hasDates, withDealingsDated } from "./dates";
import { canTakeDates, isCalendarLength, withDates } from "./dating";
import { getEntryShape, chooseInitialValue, findNewPartyId, findWrittenForm, officeName, listOffices } from "./options";
import {
  isTitleOutdated,
  listOldNames,
  splitAtName,
  withoutInvented,
  withoutOutdatedLabels,
  withRightsRenamed,
} from "./prose";
import { withPartyRenamed } from "./renames";
import { update } from "./screen";
import { type Group, type Key, type Row, type Shape, site } from "./site";
import type { Story } from "./story";
import { drop, freshName, put, switchedOff, withSwitchToggled, withIdReplaced, parseValues } from "./text";
import {
  asList,
  asMapping,
  asText,
  entries,
  get,
  getEntryId,
  getOwn,
  isMapping,
  isSame,
  listScalars,
  type Mapping,
  type Path,
  type Value,
} from "./values";
import { say } from "./words";

/** The filings that a new member of a needs file starts with. */
export const DEFAULT_FILINGS = "10000";
const INITIAL_RECORDAL_TIME = "14 days";
/** The keys whose value decides which other keys their group may have. */
const MODEL_KEYS = ["protocol", "model", "decision"];
/** In place of a group, these stand for its quota, not for its model. */
const NAMED_RULES = ["majority", "two-thirds", "three-quarters", "unanimity"];
const PERIOD_KEYS = ["voting_period", "min_voting_period", "notice_period"];

/** Write the value of one slot, or remove it if `value` is undefined. */
export function writeSlot(story: Story, path: Path, value: Value | undefined, base = story.text): void {
  let text = value === undefined ? drop(base, path) : put(base, path, value);
  const parentPath = path.slice(0, -1);
  const writtenKey = String(path.at(-1));
  const parent = shapeAt(parseValues(text) ?? {}, parentPath);
  if (value !== undefined && (parent?.is === "group" || parent?.is === "choice")) {
    const excludedKeys = parent.exclusive.filter((keys) => keys.includes(writtenKey)).flat();
    const isOfOtherModel = (key: Key) => MODEL_KEYS.includes(writtenKey) && !fitsModel(key, asText(value));
    for (const key of parent.keys.filter((sibling) => excludedKeys.includes(sibling.key) || isOfOtherModel(sibling))) {
      if (key.key !== writtenKey) text = drop(text, [...parentPath, key.key]);
    }
  }
  const isPartyName = path[0] === "parties" && writtenKey === "name";
  const oldName = isPartyName || writtenKey === "words" ? asText(get(story.data, path)) : "";
  text = withRightsRenamed(withProseUpdated(text, story, oldName, asText(value)), oldName, asText(value));
  if (isPartyName && value) text = withPartyRenamed(text, story.data, String(path[1]), asText(value));
  text = withReferences(text, story, value);

  const isLongPeriod = PERIOD_KEYS.includes(writtenKey) && isCalendarLength(asText(value));
  const needsDates = isLongPeriod || (writtenKey === "in_force_from" && value !== undefined);
  const rows = needsDates ? findRowsForDates(story) : null;
  if (rows) switchToDates(story, withDates(text, rows));
  else story.edit(text);
}

/** The rows from which the story can get dates. Null if it cannot, or if no run had its valid times. */
export function findRowsForDates(story: Story): Row[] | null {
  const hasInvalidTime = (list: string, i: number) => story.problems.some(({ path }) => isSame(path, [list, i, "at"]));
  const listTimes = (data: Mapping | null) =>
    ["steps", "faults"].map((list) =>
      entries(data, list).map((event, i) => [
        getEntryId(list, event, i),
        hasInvalidTime(list, i) || event.at,
        event.after,
        event.jump,
      ]),
    );
  const times = listTimes(story.data);
  const rows = story.findRun((run) => isSame(listTimes(run.data), times))?.answer.rows;
  return rows && canTakeDates(story.data, rows, site.metricsWithoutDates) ? rows : null;
}

/** Make an edit that gives the story dates, and tell the user so. */
export function switchToDates(story: Story, datedText: string): void {
  story.edit(datedText);
  update({ note: say("now-dated") });
}

export const fitsModel = (key: Key, model: string) => key.models.length === 0 || key.models.includes(model);

/** Add to the text what `value` refers to: the ids of steps, imported owners, and parties from `findNewPartyId`. */
export function withReferences(text: string, story: Story, value: Value | undefined): string {
  let edited = withNamedIds(text, story, value);
  for (const id of listScalars(value)) {
    const owner = getOwn(story.latest?.answer.owners ?? {}, id);
    if (owner && !get(story.data, ["parties", id])) edited = withOwnerAsParty(edited, id, owner);
    else if (/^party-\d+$/.test(id) && !story.text.includes(id)) edited = withParty(edited, id);
  }
  return edited;
}

/** Replace an imported owner's provisional id by that of its party, which is added if there is none yet. */
function withOwnerAsParty(text: string, id: string, name: string): string {
  const parties = Object.entries(asMapping(parseValues(text)?.parties));
  const [partyId] = parties.find(([, party]) => get(party, ["name"]) === name) ?? [];
  if (partyId) return withIdReplaced(text, id, partyId);
  return withPartyRenamed(put(text, ["parties", id], { name }), null, id, name);
}

const withParty = (text: string, id: string) =>
  put(text, ["parties", id], { name: say("party-number", { number: id.replace("party-", "") }) });

/** Write out the implicit id of each step that `value` refers to, so that the reference survives reordering. */
function withNamedIds(text: string, story: Story, value: Value | undefined): string {
  const referenced = listScalars(value);
  let edited = text;
  for (const [i, step] of entries(story.data, "steps").entries()) {
    const id = getEntryId("steps", step, i);
    if (!step.id && referenced.includes(id)) edited = put(edited, ["steps", i, "id"], id);
  }
  return edited;
}

/** The shape of the value at this path, in the form that it is written in. */
function shapeAt(data: Mapping, path: Path): Shape | undefined {
  const key = path.length === 0 ? describeWholeScenario() : keyAt(data, path);
  return key && findWrittenForm(key.shape, get(data, path));
}

const makeKey = (shape: Shape): Key => ({
  key: "",
  meaning: { en: "" },
  required: true,
  default: "",
  models: [],
  verbs: [],
  shape,
});

/** A key whose value has the top-level keys, as a variant may. */
const describeWholeScenario = () => makeKey({ is: "group", keys: site.scenario, exclusive: [] });

/** A key whose value lists what is tried at this path. */
function describeSweep(path: string[]): Key {
  const longForm = path.reduceRight<Mapping>((inner, key) => ({ [key]: inner }), {});
  const shape = keyAt(longForm, path)?.shape ?? { is: "scalar", kind: "text", example: "" };
  return makeKey({ is: "list", of: shape, least: 1 });
}

export const isOfficeSetting = (path: Path) => path[0] === "offices" && path.length === 3;

/** The key of the format at this path. An entry of a list or a table has the key above it, with its own shape. */
export function keyAt(data: Mapping | null, path: Path): Key | undefined {
  const name = path.at(-1);
  if (path.length <= 1) return site.scenario.find(({ key }) => key === name);
  if (isOfficeSetting(path)) return site.officeKeys.find(({ key }) => key === name);
  if (path[0] === "variants" && path.length === 3) return keyAt(data, path.slice(1, 2)) ?? describeWholeScenario();
  if (["sweep", "compare.axes"].includes(path.slice(0, -1).join("."))) return describeSweep(String(name).split("."));
  const outer = keyAt(data, path.slice(0, -1));
  const shape = outer && findWrittenForm(outer.shape, get(data, path.slice(0, -1)));
  if (!outer || !shape) return undefined;
  if (shape.is === "list" || shape.is === "keyed") return { ...outer, default: "", shape: shape.of };
  if (shape.is !== "choice" && shape.is !== "group") return undefined;
  const keys = shape.is === "choice" ? [...shape.keys, ...shape.words] : shape.keys;
  return keys.find(({ key }) => key === name);
}

/** A key that can be added to a row. */
export interface AddableKey {
  key: Key;
  add: () => void;
}

/** The keys that can be added to the value at `path`. A value in its short form, such as `raft`, becomes a group. */
export function listAddableKeys(story: Story, shape: Shape, path: Path, byDefault: Value = ""): AddableKey[] {
  const forms = shape.is === "either" ? shape.forms : [shape];
  const group = forms.find((form): form is Group => form.is === "group");
  const value = get(story.data, path) ?? byDefault;
  const form = JSON.stringify(findWrittenForm(shape, value));
  const ruleKey = NAMED_RULES.includes(asText(value)) ? group?.keys.find(({ key }) => key === "quota") : undefined;
  const shortFormKey = ruleKey ?? group?.keys.find((key) => JSON.stringify(key.shape) === form) ?? group?.keys[0];
  if (!group || !shortFormKey) return [];
  const longForm = isMapping(value) ? value : { [shortFormKey.key]: value };
  const model = MODEL_KEYS.map((key) => asText(longForm[key])).find(Boolean) ?? asText(byDefault);
  return group.keys
    .filter((key) => !Object.hasOwn(longForm, key.key) && fitsModel(key, model))
    .map((key) => ({
      key,
      add: () => {
        const first = chooseInitialValue(story, key);
        const excludesShortForm = group.exclusive.some(
          (keys) => keys.includes(key.key) && keys.includes(shortFormKey.key),
        );
        if (isMapping(value)) writeSlot(story, [...path, key.key], first);
        else writeSlot(story, path, { ...(excludesShortForm ? {} : longForm), [key.key]: first });
      },
    }));
}

/** Append a step or a fault. Without dates, a fault begins after a tenth of the run and lasts for a fifth of it. */
export function addRow(story: Story, list: string, word: Key): void {
  const tenthS = Math.max(1, Math.floor((story.latest?.answer.durationS ?? 100) / 10));
  const formatDuration = (seconds: number) => (seconds % 60 === 0 ? `${seconds / 60} min` : `${seconds} s`);
  const runTimes = { at: formatDuration(tenthS), for: formatDuration(2 * tenthS) };
  const times = hasDates(story.data) ? chooseFaultTimes(story.data) : runTimes;
  const row = {
    id: freshName(story.text, word.key.replaceAll("_", "-")),
    ...(hasDuration(list, word) ? times : {}),
    [word.key]: chooseInitialValue(story, word),
  };
  const text = put(story.text, [list, entries(story.data, list).length], row);
  story.edit(withDealingsDated(withReferences(text, story, row)));
}

/** Give an office a processing time. That needs dates, on every assignment and licence too. */
export function addRecordalTime(story: Story, code: string): void {
  const rows = findRowsForDates(story);
  const text = withKeyedOffices(rows ? withDates(story.text, rows) : story.text);
  const edited = withDealingsDated(put(text, ["offices", code, "recordal_time"], INITIAL_RECORDAL_TIME));
  if (rows) switchToDates(story, edited);
  else story.edit(edited);
}

/** Turn a list of offices into a mapping, in which each can have details. */
function withKeyedOffices(text: string): string {
  const data = parseValues(text);
  if (isMapping(data?.offices)) return text;
  return put(text, ["offices"], Object.fromEntries(listOffices(data).map((office) => [office, {}])));
}

/** Hand the switches of an office's settings to the office `heir`, or remove them. */
function withOfficeSwitchesMoved(text: string, code: string, heir?: string): string {
  const prefix = `offices.${code}.`;
  let edited = text;
  for (const name of switchedOff(parseValues(text)).filter((off) => off.startsWith(prefix))) {
    edited = withSwitchToggled(edited, name);
    if (heir) edited = withSwitchToggled(edited, name.replace(prefix, `offices.${heir}.`));
  }
  return edited;
}

/** True for a fault that has a beginning and may have an end. */
export function hasDuration(list: string, word: Key): boolean {
  const hasOwnTimes = word.shape.is === "group" && word.shape.keys.some(({ key }) => key === "count");
  return getEntryShape(list).keys.some(({ key }) => key === "for") && !hasOwnTimes;
}

export function addParty(story: Story): void {
  story.edit(withParty(story.text, findNewPartyId(story)));
}

/** Add the office with these details, or remove it. A partition of all offices stays a partition of all offices. */
export function toggleOffice(story: Story, code: string, details?: Mapping): void {
  story.edit(withOfficeToggled(story, code, details));
}

/** The text in which this office takes part. A member of a needs file starts with some filings. */
export function withOffice(story: Story, code: string): string {
  if (listOffices(story.data).includes(code) || get(story.data, ["joining", code])) return story.text;
  return story.isNeeds ? put(story.text, ["filings", code], DEFAULT_FILINGS) : withOfficeToggled(story, code);
}

/** Replace one office by another throughout. */
export function replaceOffice(story: Story, from: string, to: string): void {
  const text = withIdReplaced(withOfficeSwitchesMoved(story.text, from, to), from, to);
  story.edit(withProseUpdated(text, story, officeName(story.data, from), officeName(story.data, to)));
}

/**
 * Drop the labels that an edit has outdated, and a title that asks an outdated question. A title follows a new name.
 * The user's other prose stays; `deriveOwnScenario` takes care of what is inherited.
 */
export function withProseUpdated(text: string, { data }: Story, oldName = "", newName = ""): string {
  const [before, after] = [data ?? {}, parseValues(text) ?? {}];
  const edited = withoutOutdatedLabels(text, before, listOldNames(before, after));
  const title = asText(after.title);
  const pieces = withoutInvented(oldName) && newName ? splitAtName(title, withoutInvented(oldName)) : [title];
  if (/[?？]$/.test(title) && isTitleOutdated(before, { ...after, title: pieces.join(" ") })) {
    return drop(edited, ["title"]);
  }
  return pieces.length > 1 ? put(edited, ["title"], pieces.join(newName)) : edited;
}

function withOfficeToggled(story: Story, code: string, details?: Mapping): string {
  const before = listOffices(story.data);
  const isAdded = !before.includes(code);
  const isKeyed = isMapping(get(story.data, ["offices"])) || details !== undefined;
  let text = withOfficeSwitchesMoved(story.text, code);
  if (isKeyed) {
    text = withKeyedOffices(text);
    text = isAdded ? put(text, ["offices", code], details ?? {}) : drop(text, ["offices", code]);
  } else {
    text = isAdded ? put(text, ["offices", before.length], code) : drop(text, ["offices", before.indexOf(code)]);
  }
  for (const [partitionPath, groups] of findPartitions(get(story.data, ["faults"]), ["faults"], before)) {
    const largest = groups.reduce((larger, candidate) => (candidate.length > larger.length ? candidate : larger));
    const group = groups.find((candidate) => candidate.includes(code)) ?? largest;
    const groupPath = [...partitionPath, groups.indexOf(group)];
    if (isAdded && !group.includes(code)) text = put(text, [...groupPath, group.length], code);
    if (!isAdded) text = drop(text, group.length === 1 ? groupPath : [...groupPath, group.indexOf(code)]);
  }
  return text;
}

export function addInventedOffice(story: Story, code: string): void {
  const near = listOffices(story.data).find((office) => Object.hasOwn(site.offices, office)) ?? "EM";
  toggleOffice(story, code, { name: say("invented-name", { code }), near });
}

/** Find every partition below this value: a list of lists that holds all these offices. */
function* findPartitions(value: Value | undefined, path: Path, offices: string[]): Generator<[Path, Value[][]]> {
  const items = asList(value);
  if (items.length > 0 && items.every(Array.isArray)) {
    if (offices.every((code) => listScalars(items).includes(code))) yield [path, items.map(asList)];
    return;
  }
  for (const [i, item] of items.entries()) yield* findPartitions(item, [...path, i], offices);
  for (const [key, item] of Object.entries(asMapping(value))) yield* findPartitions(item, [...path, key], offices);
}

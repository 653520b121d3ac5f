// Finds the titles, descriptions and labels that an edit has outdated, and the ids that keep an old name.
import { listOfficeNames } from "./offices";
import { normalise } from "./search";
import { drop, freshName, parseValues, withIdReplaced } from "./text";
import { asMapping, asText, entries, get, getEntryId, isSame, type Mapping, type Path } from "./values";

const EVENT_LISTS = ["steps", "faults"];

export const withoutInvented = (name: string) => name.replace(/ ?\(invented\)$/, "");

const splitWords = (name: string): string[] => withoutInvented(name).match(/[\p{L}\p{N}]{2,}/gu) ?? [];
const listFilings = (data: Mapping) => entries(data, "steps").map(({ register }) => asMapping(register));

/** The keys and scalars inside a value. */
const listTerms = (value: unknown): string[] =>
  typeof value === "string" ? [value] : Object.entries(value ?? {}).flatMap(([key, item]) => [key, ...listTerms(item)]);

/** The ids of the offices, parties and rights. */
export const listIds = (data: Mapping) => [
  ...listTerms(data.offices).filter((code) => /^[A-Z]{2}$/.test(code)),
  ...Object.keys(asMapping(data.parties)),
  ...listFilings(data).flatMap(({ right }) => asText(right) || []),
];

/** What prose may call an office, a party or a right. Each word of a name counts: "Aurora" stands for "Aurora AG". */
function listNames(data: Mapping, id: string): string[] {
  if (!listIds(data).includes(id)) return [];
  const party = get(data, ["parties", id]);
  if (party !== undefined) return splitWords(asText(asMapping(party).name) || id);
  const filing = listFilings(data).find(({ right }) => right === id);
  if (filing) return splitWords(asText(filing.words));
  return [...splitWords(asText(get(data, ["offices", id, "name"]))), ...listOfficeNames(id)];
}

/** The names of whatever was renamed or removed. */
export const listOldNames = (before: Mapping, after: Mapping) =>
  listIds(before).flatMap((id) => listNames(before, id).filter((name) => !listNames(after, id).includes(name)));

/** The names of whatever has lost its place in a step, a fault or the question, such as the former buyer. */
export function listReplacedNames(before: Mapping, after: Mapping): string[] {
  const pairs = EVENT_LISTS.flatMap((list) =>
    entries(before, list).map((row, i) => [
      row,
      entries(after, list).find((other, j) => getEntryId(list, other, j) === getEntryId(list, row, i)) ?? row,
    ]),
  );
  return [...pairs, [before.ask, after.ask]]
    .flatMap(([old, current]) => listTerms(old).filter((term) => !listTerms(current).includes(term)))
    .flatMap((id) => listNames(before, id));
}

/** A name may have an ending, as in "Russian", unless it is short. Those of real offices are normalised. */
export function mentions(prose: string, names: string[]): boolean {
  const toPattern = (name: string) => new RegExp(`(?<![A-Za-z])${name}${name.length > 3 ? "" : "(?![A-Za-z])"}`);
  return names.some((name) => toPattern(name.trim()).test(`${prose} ${normalise(prose)}`));
}

/** The parts of a text around a name. */
export const splitAtName = (prose: string, name: string) =>
  prose.split(new RegExp(`(?<![A-Za-z])${name.replace(/[^\p{L}\p{N}]/gu, ".")}(?![A-Za-z])`, "u"));

/** True if the first question is now of another kind, or about another subject. */
function isQuestionChanged(before: Mapping, after: Mapping): boolean {
  const describe = ({ ask }: Mapping) =>
    Object.entries(asMapping(Array.isArray(ask) ? ask[0] : ask))
      .filter(([kind]) => kind !== "but_for")
      .map(([kind, slots]) => [kind, typeof slots === "string" ? slots : Object.values(slots ?? {})[0]]);
  const isRenamedRight = (subject: unknown) =>
    listIds(before).includes(String(subject)) && !listIds(after).includes(String(subject));
  const [[oldKind, oldSubject] = []] = describe(before);
  const [[kind, subject] = []] = describe(after);
  return kind !== oldKind || (!isSame(subject, oldSubject) && !isRenamedRight(oldSubject));
}

/** True if the title has a quantity, such as "1,000 USD", that the steps, the faults and the question have lost. */
function hasOldQuantity(before: Mapping, after: Mapping): boolean {
  const listValues = ({ steps, faults, ask }: Mapping) => listTerms([steps, faults, ask]);
  const quantities = asText(after.title).match(/\d[\d,.]* [\p{L}%]+/gu) ?? [];
  return quantities
    .map((quantity) => quantity.replaceAll(",", ""))
    .some((quantity) => listValues(before).includes(quantity) && !listValues(after).includes(quantity));
}

/** True if the title names what was changed or asks the former question. */
export function isTitleOutdated(before: Mapping, after: Mapping): boolean {
  const names = [...listOldNames(before, after), ...listReplacedNames(before, after)];
  return mentions(asText(after.title), names) || hasOldQuantity(before, after) || isQuestionChanged(before, after);
}

/** Drop each label and reason of `before` that has one of the names, and each label whose event was changed. */
export function withoutOutdatedLabels(text: string, before: Mapping, names: string[]): string {
  const after = parseValues(text);
  const getContent = (row: Mapping) => ({ ...row, id: undefined, at: undefined, why: undefined });
  const paths = [...EVENT_LISTS, "load", "expect"].flatMap((list) =>
    entries(after, list).flatMap((row, i) =>
      ["label", "why"].flatMap((key): Path[] => {
        const sources = entries(before, list).filter((old) => old[key] && old[key] === row[key]);
        const isRowChanged = key === "label" && !sources.some((old) => isSame(getContent(old), getContent(row)));
        return sources.length > 0 && (isRowChanged || mentions(asText(row[key]), names)) ? [[list, i, key]] : [];
      }),
    ),
  );
  return paths.reduce((edited, path) => drop(edited, path), text);
}

/** Drop each label that `before` gives a compared option, if the option was changed or the label has an old name. */
export function withoutOutdatedOptionLabels(text: string, before: Mapping): string {
  const after = parseValues(text) ?? {};
  const paths = Object.entries(asMapping(get(before, ["compare", "labels"]))).flatMap(([axis, labels]) =>
    Object.entries(asMapping(labels)).flatMap(([option, label]) => {
      const path = ["compare", "labels", axis, option];
      const variant = ["variants", axis, option];
      const isOutdated =
        !isSame(get(before, variant), get(after, variant)) || mentions(asText(label), listOldNames(before, after));
      return isOutdated && get(after, path) === label ? [path] : [];
    }),
  );
  return paths.reduce((edited, path) => drop(edited, path), text);
}

/** Rename each right whose id has a word of the old name, such as `aurora-mark`: reports show that id. */
export function withRightsRenamed(text: string, oldName: string, newName: string): string {
  const listLowerWords = (name: string) => splitWords(name.toLowerCase());
  const oldWords = listLowerWords(oldName).filter((word) => !listLowerWords(newName).includes(word));
  const stem = listLowerWords(newName).find((word) => /^[a-z]+$/.test(word)) ?? "right";
  const data = parseValues(text) ?? {};
  let edited = text;
  for (const id of listFilings(data).map(({ right }) => asText(right))) {
    const words = id.split("-");
    // A party with the same id gets the new one too, so it needs a name of its own.
    const isPartyName = get(data, ["parties", id]) !== undefined && !get(data, ["parties", id, "name"]);
    if (isPartyName || !words.some((word) => oldWords.includes(word))) continue;
    const newId = words.map((word) => (oldWords.includes(word) ? stem : word)).join("-");
    const isTaken = listTerms(parseValues(edited)).includes(newId);
    edited = withIdReplaced(edited, id, isTaken ? freshName(edited, newId) : newId);
  }
  return edited;
}

// The options that a slot offers, and the initial value of a new one. Both follow from the schema and the story.
import { stepNumber } from "./days";
import { withoutInvented } from "./prose";
import { type Group, type Key, type Shape, site } from "./site";
import type { Story } from "./story";
import { freshName } from "./text";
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
  getOwn,
  type Value,
} from "./values";
import { localise, lookUp, getVerbName, optionLabel, say } from "./words";

export interface Option {
  value: string;
  label: string;
}

/** Initial values where the format's own example would not do. */
const INITIAL_BY_KIND: Record<string, string> = {
  duration: "10 s",
  "legal-term": "1 year",
  "voting-period": "10 s",
  share: "50 %",
  quota: "majority",
  whole: "1",
  "nice-class": "9",
  slowing: "+1 s",
  text: "Example",
};
const INITIAL_BY_KEY: Record<string, string> = {
  words: "NOVA",
  country: "DE",
  each: "50 ms",
  fewest_to_block: "2",
  least_power: "5 %",
  version: "schema 2",
};
const OWNER_KEYS = ["from", "of"];

export function listOffices(data: Mapping | null): string[] {
  const offices = get(data, ["offices"]) ?? get(data, ["filings"]);
  return isMapping(offices) ? Object.keys(offices) : asList(offices).map(asText);
}

/** For a slot that names an office: whether that office must be a member. Undefined for any other slot. */
export function needsMember(shape: Shape): boolean | undefined {
  const kinds = {
    office: true,
    "office-or-all": true,
    "office-or-leader": true,
    selection: true,
    "home-office": false,
    "concerned-office": false,
  };
  return shape.is === "scalar" ? getOwn(kinds, shape.kind) : undefined;
}

export function officeName(data: Mapping | null, code: string): string {
  const known = getOwn(site.offices, code);
  return asText(get(data, ["offices", code, "name"])) || (known ? localise(known.name) : code);
}

/** Replace the ids and office codes in a text from Python by the names that the page shows. `data` numbers the rows. */
export function replaceIdsByNames(story: Story, text: string, data = story.data): string {
  const names = new Map<string, string>(listOffices(data).map((code) => [code, officeName(data, code)]));
  for (const kind of ["party", "right"]) {
    const options = listOptions(story, { is: "scalar", kind, example: "" }) ?? [];
    for (const { value, label } of options) names.set(value, label);
  }
  entries(data, "faults").forEach((fault, i) =>
    names.set(getEntryId("faults", fault, i), say("faults-number", { number: i + 1 })),
  );
  entries(data, "steps").forEach((step, i) =>
    names.set(getEntryId("steps", step, i), say("steps-number", { number: stepNumber(data, i) })),
  );
  // An id without quotes or a hyphen could be an ordinary word.
  const quoted = /(?:\b[Tt]he step |步骤)?['"“]([\w-]+)['"”]|\w+(?:-\w+)+|\b[A-Z]{2}\b(?! [A-Z])/g;
  return text.replace(quoted, (match, inner?: string) => names.get(inner ?? match) ?? match);
}

/** The verb of a step, or the kind of a fault. */
export function findVerb(list: string, entry: Mapping): Key | undefined {
  return getEntryShape(list).words.find((word) => Object.hasOwn(entry, word.key));
}

export function getEntryShape(list: string) {
  const shape = site.scenario.find((key) => key.key === list)?.shape;
  if (shape?.is !== "list" || shape.of.is !== "choice") throw new Error(`the format has no list of ${list}`);
  return shape.of;
}

/** Of the forms that a value may have, the one that it is written in. */
export function findWrittenForm(shape: Shape, value: Value | undefined): Shape {
  if (shape.is !== "either") return shape;
  const forms = Array.isArray(value) ? ["list"] : isMapping(value) ? ["group", "keyed"] : ["scalar", "word"];
  return shape.forms.find((form) => forms.includes(form.is)) ?? shape.forms[0] ?? shape;
}

/** The entries of a drop-down; null for a slot that is typed. `verbs` narrow a slot that names a step. */
export function listOptions(story: Story, shape: Shape, verbs: string[] = []): Option[] | null {
  const { data } = story;
  const offices = (codes: string[]) => [...new Set(codes)].map((value) => ({ value, label: officeName(data, value) }));
  const words = (list: string[]) => list.map((value) => ({ value, label: optionLabel(value) }));
  const names = (list: string[]) => list.filter(Boolean).map((value) => ({ value, label: value }));
  // If the file gives only a number of offices, there are no names to offer.
  const members = (...more: string[]) =>
    listOffices(data).length ? [...offices(listOffices(data)), ...words(more)] : null;
  if (shape.is === "word") return shape.words.map((value) => ({ value, label: optionLabel(value) }));
  if (shape.is !== "scalar") return null;
  switch (shape.kind) {
    case "office":
      return members();
    case "office-or-all":
      return members("all");
    case "office-or-leader":
      return members("leader", "follower");
    case "selection":
      return members("leader", "follower", "minority", "all");
    case "home-office":
    case "concerned-office":
      return offices([...listOffices(data), ...Object.keys(site.offices)]);
    case "yes-no":
      return ["yes", "no"].map((value) => ({ value, label: say(value) }));
    case "party": {
      const parties = Object.entries(asMapping(get(data, ["parties"]))).map(([value, party]) => ({
        value,
        label: withoutInvented(asText(get(party, ["name"]))) || value,
      }));
      const owners = Object.entries(story.latest?.answer.owners ?? {}).map(([value, label]) => ({ value, label }));
      return [...parties, ...owners.filter((owner) => parties.every(({ label }) => label !== owner.label))];
    }
    case "step":
      return entries(data, "steps").flatMap((step, i) => {
        const verb = findVerb("steps", step)?.key ?? "";
        const label = `${say("steps-number", { number: stepNumber(data, i) })} (${getVerbName(verb)})`;
        return verbs.length === 0 || verbs.includes(verb) ? [{ value: getEntryId("steps", step, i), label }] : [];
      });
    case "ledger":
      return names(Object.keys(asMapping(get(data, ["ledgers"]))));
    case "link":
      return names(entries(data, "links").map((link) => asText(link.id)));
    case "right":
      return listRightOptions(story);
    default:
      return null;
  }
}

/** The rights that the story files or imports. Rights with equal words are distinguished by office, or else by id. */
function listRightOptions(story: Story): Option[] {
  const rights = new Map<string, { words: string; office: string }>();
  for (const step of entries(story.data, "steps")) {
    const word = findVerb("steps", step);
    const act = asMapping(word && step[word.key]);
    const filing = word?.shape.is === "group" ? word.shape.keys.find(namesNewRight) : undefined;
    if (filing) rights.set(asText(act[filing.key]), { words: asText(act.words), office: asText(act.at_office) });
  }
  for (const right of story.latest?.answer.rights ?? []) if (!rights.has(right.id)) rights.set(right.id, right);
  return [...rights].map(([value, { words, office }]) => {
    if (!words) return { value, label: value };
    const namesakes = [...rights.values()].filter((right) => right.words === words);
    if (namesakes.length === 1) return { value, label: words };
    const isOfficeAmbiguous = namesakes.filter((right) => right.office === office).length > 1;
    return { value, label: `${words} (${isOfficeAmbiguous ? value : officeName(story.data, office)})` };
  });
}

const namesNewRight = ({ shape }: Key) => shape.is === "scalar" && shape.kind === "new-right";

/** An initial value for a slot: the story's last value under this key, else the first option. Never one of `taken`. */
export function chooseInitialValue(
  story: Story,
  key: Pick<Key, "key" | "verbs" | "shape">,
  taken: Value[] = [],
): Value {
  const { shape } = key;
  const inner = (of: Shape, others: Value[] = []) => chooseInitialValue(story, { ...key, shape: of }, others);
  const offered = listOptions(story, shape, key.verbs)?.flatMap(({ value }) => (taken.includes(value) ? [] : [value]));
  if (offered) {
    if (shape.is === "scalar" && shape.kind === "step") return offered.at(-1) ?? "";
    // Until the user has added a step, a new one is about the right that is asked about.
    const rightInQuestion = key.key === "right" ? story.latest?.answer.questions[0]?.slots.right : undefined;
    const isAsWritten = entries(story.data, "steps").length <= entries(story.pinned?.data ?? null, "steps").length;
    if (rightInQuestion && isAsWritten && offered.includes(rightInQuestion)) return rightInQuestion;
    const acts = entries(story.data, "steps").flatMap((step) => Object.values(step));
    const lastUsed = acts
      .map((act) => listScalars(get(act, [key.key]))[0] ?? "")
      .findLast((value) => offered.includes(value));
    return lastUsed ?? offered[0] ?? "";
  }
  switch (shape.is) {
    case "either":
      return inner(shape.forms[0] ?? shape, taken);
    case "list": {
      const list: Value[] = [];
      while (list.length < Math.max(1, shape.least)) list.push(inner(shape.of, [...taken, ...list.flat()]));
      return list;
    }
    case "keyed": {
      const names = listOptions(story, shape.key)?.slice(0, shape.key.is === "word" ? 1 : undefined);
      const keys = names?.map(({ value }) => value) ?? [freshName(story.text, "name")];
      return Object.fromEntries(keys.map((name) => [name, inner(shape.of)]));
    }
    case "group":
      return chooseInitialGroup(story, key.key, shape);
    case "scalar":
      if (shape.kind === "new-right" || shape.kind === "name")
        return freshName(story.text, key.key.replaceAll("_", "-"));
      return INITIAL_BY_KEY[key.key] ?? INITIAL_BY_KIND[shape.kind] ?? shape.example;
    default:
      return "";
  }
}

/** Initial values for the keys that are required or in the sentence. A dealing goes from the owner to somebody else. */
function chooseInitialGroup(story: Story, word: string, group: Group): Mapping {
  // A recordal begins as that of an assignment; a new name makes it a change of name.
  // A flag marks an exception, such as a challenge that is withdrawn instead of decided.
  const isFlag = ({ shape }: Key) => shape.is === "scalar" && shape.kind === "yes-no";
  const variantKeys = word === "record" ? [] : group.keys.filter((key) => !isFlag(key));
  const variant = variantKeys.map(({ key }) => lookUp("sentences", `${word}.${key}`)).find(Boolean);
  const sentence = variant ?? lookUp("sentences", word) ?? "";
  const canFill = (name: string) => group.keys.some((key) => key.key === name && chooseInitialValue(story, key) !== "");
  const named = [...sentence.matchAll(/\{(.*?)\}/g)].map(([, names = ""]) => names.split("|").find(canFill));
  const values: Mapping = {};
  // The right comes first, because the other keys follow from it.
  const keys = group.keys.filter((key) => key.required || named.includes(key.key));
  for (const key of keys.sort((first, second) => Number(second.key === "right") - Number(first.key === "right"))) {
    const right = story.latest?.answer.rights.find(({ id }) => id === values.right);
    const isParty = isPartySlot(key.shape);
    const known = key.key === "at_office" ? right?.office : isParty && OWNER_KEYS.includes(key.key) && right?.owner;
    const others = isParty || key.key.startsWith("to") ? [right?.owner ?? "", ...listScalars(values)] : [];
    const value = known || chooseInitialValue(story, key, others);
    values[key.key] = isParty && !value ? findNewPartyId(story, listScalars(values)) : value;
  }
  return values;
}

/** The id for a party that the story does not have yet. Writing it into a slot adds the party. */
export const findNewPartyId = (story: Story, taken: string[] = []) =>
  freshName([story.text, ...taken].join(" "), "party");

export const isPartySlot = (shape: Shape) => shape.is === "scalar" && shape.kind === "party";

// Gives a renamed party its new id, and tells a rename from other edits.
import { listIds, withoutInvented } from "./prose";
import { freshName, parseValues, withIdReplaced } from "./text";
import { asMapping, asText, entries, get, getEntryId, listScalars, type Mapping } from "./values";

type Data = Mapping | null;
type Pair = [before: string, after: string];

const MAX_ID_LENGTH = 50;
/** The Latin letters that Unicode does not split into a plain one and an accent. */
const PLAIN_LETTERS = new Map(Object.entries({ ß: "ss", æ: "ae", œ: "oe", ø: "o", đ: "d", ł: "l", ı: "i", þ: "th" }));
/** An id of this form could not be told from an office code or a number that a later edit adds. */
const AMBIGUOUS_ID = /^([A-Z]{2}|\d+)$/;

/** The words of a name that can be written in an id, without accents. */
function spellAsId(name: string): string {
  const spell = (letter: string) => {
    const plain = PLAIN_LETTERS.get(letter.toLowerCase()) ?? letter;
    return letter === letter.toLowerCase() ? plain : plain.toUpperCase();
  };
  const unaccented = withoutInvented(name).normalize("NFKD").replace(/\p{M}/gu, "").replace(/\p{L}/gu, spell);
  const words = unaccented.slice(0, MAX_ID_LENGTH).split(/[^\p{L}\p{N}]+/u);
  return words.filter((word) => /^[A-Za-z0-9]+$/.test(word)).join("-");
}

/** Give a party the id that is closest to its name: the ledger, and so a certificate, has only the id. */
export function withPartyRenamed(text: string, before: Data, oldId: string, name: string): string {
  const data = parseValues(text) ?? {};
  // The party may already have got the new id of a right.
  const id = pairIds(indexParties(before), indexParties(data)).find(([first]) => first === oldId)?.[1] ?? oldId;
  const stem = spellAsId(name);
  const isFree = stem && !AMBIGUOUS_ID.test(stem) && withIdReplaced(text, stem, "") === text;
  const newId = isFree || stem === id ? stem : freshName(text, stem || "party");

  // A step or question may also call the party by its name, or in another case.
  const oldName = withoutInvented(asText(get(before, ["parties", oldId, "name"])));
  const ids = [...listIds(data), ...entries(data, "steps").map((step) => step.id)];
  const spellings = listScalars([data.steps ?? [], data.ask ?? []]).filter(
    (value) => value && !ids.includes(value) && (value === oldName || value.toLowerCase() === oldId.toLowerCase()),
  );
  return [...new Set([id, ...spellings])].reduce((edited, from) => withIdReplaced(edited, from, newId), text);
}

/** Pair each id with itself, or else with the new id that has taken its place. */
function pairIds(before: Map<unknown, string>, after: Map<unknown, string>): Pair[] {
  const oldIds = new Set(before.values());
  const newIds = new Set(after.values());
  return [...before].flatMap(([place, id]): Pair[] => {
    if (newIds.has(id)) return [[id, id]];
    const successor = after.get(place);
    return id && successor && !oldIds.has(successor) ? [[id, successor]] : [];
  });
}

const indexParties = (data: Data) => new Map(Object.keys(asMapping(data?.parties)).entries());

/** The ids of the rights, by the step that files each. */
const indexRights = (data: Data) =>
  new Map(
    entries(data, "steps").map((step, i) => [getEntryId("steps", step, i), asText(get(step, ["register", "right"]))]),
  );

/** The old and the new name of each party that has another one now. */
export function listRenamedParties(before: Data, after: Data): Pair[] {
  const findName = (data: Data, id: string) => asText(get(data, ["parties", id, "name"])) || id;
  return pairIds(indexParties(before), indexParties(after))
    .map(([oldId, newId]): Pair => [findName(before, oldId), findName(after, newId)])
    .filter(([oldName, newName]) => oldName !== newName);
}

/** A value of `before`, with the ids that its parties and rights have in `after`. */
export function withCurrentIds<Part extends Data>(part: Part, before: Data, after: Data): Part {
  const newIds = new Map([indexParties, indexRights].flatMap((index) => pairIds(index(before), index(after))));
  // A part of a right is written `id/part`.
  const rename = (text: string) => text.replace(/^[^/]+/, (id) => newIds.get(id) ?? id);
  const renameLiteral = (literal: string) => JSON.stringify(rename(JSON.parse(literal) as string));
  return JSON.parse(JSON.stringify(part).replace(/"(?:[^"\\]|\\.)*"/g, renameLiteral)) as Part;
}

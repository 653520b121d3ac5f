// Tells a rename from other edits. The form also replaces the ids that bear the old name, wherever they are used.
import { asMapping, asText, entries, get, getEntryId, type Mapping } from "./values";

type Data = Mapping | null;
type Pair = [before: string, after: string];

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

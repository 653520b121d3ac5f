// The author's caption of a step or fault (`label`), which a row shows if it tells more than the row's own sentence.
import type { EventLine } from "./lines";
import { listOfficeNames } from "./offices";
import { findVerb, findWrittenForm } from "./options";
import { tokenise } from "./search";
import { type Localized, site } from "./site";
import type { Story } from "./story";
import { asMapping, asText, entries, get, getEntryId, isSame, listScalars } from "./values";
import { lookUp } from "./words";

/** A caption with fewer words of its own, and with the same subject, only rephrases the row. */
const MIN_NEW_WORDS = 4;

export function findCaption(story: Story, line: EventLine): Localized | undefined {
  const caption = asText(get(story.own.data, [...line.path, "label"])).trim();
  if (!caption || isOutdated(story, line) || !addsToSentence(story, line, caption)) return undefined;
  return line.row?.said.en === caption ? line.row.said : { en: caption };
}

/** True if the row was edited and its caption was not, so that the caption may name the old date or length. */
function isOutdated({ pinned }: Story, { list, id, value }: EventLine): boolean {
  const earlier = entries(pinned?.data ?? null, list).find((entry, i) => getEntryId(list, entry, i) === id);
  return earlier !== undefined && earlier.label === value.label && !isSame({ ...earlier, id }, { ...value, id });
}

function addsToSentence(story: Story, line: EventLine, caption: string): boolean {
  const rowStems = new Set(tokenise(listRowTexts(story, line).join(" ")).map(({ stem }) => stem));
  const words = tokenise(caption).filter(({ text }) => !site.search.stopWords.includes(text.toLowerCase()));
  const newWords = words.filter(({ stem }) => !rowStems.has(stem));
  const hasOtherSubject = words.length > 0 && newWords[0] === words[0];
  return hasOtherSubject || newWords.length >= MIN_NEW_WORDS;
}

/** What the row says in English, with the glossary's synonyms: its act, its details, and the names in its slots. */
function listRowTexts({ data }: Story, { list, value }: EventLine): string[] {
  const word = findVerb(list, value);
  const verb = word?.key ?? "";
  const keys = [verb, ...Object.keys(asMapping(value[verb]))];
  const values = listScalars(value[verb]);
  const shape = word && findWrittenForm(word.shape, value[verb]);
  const details = shape?.is === "group" ? shape.keys.filter(({ key }) => keys.includes(key)) : [];
  const names = [word?.key, ...details.map(({ key }) => key)];
  const terms = site.search.terms.filter((term) => term.keys.some((name) => names.includes(name)));
  const filings = entries(data, "steps").map(({ register }) => asMapping(register));
  return [
    ...values,
    ...keys.flatMap((key) => (["sentences", "names", "keys"] as const).map((table) => lookUp(table, key, "en") ?? "")),
    ...terms.flatMap(({ term, synonyms }) => [term.en, ...synonyms]),
    ...values.flatMap(listOfficeNames),
    ...values.flatMap((id) => [asText(get(data, ["parties", id, "name"])), asText(get(data, ["offices", id, "name"]))]),
    ...filings
      .filter(({ right }) => values.includes(asText(right)))
      .flatMap(({ words, kind }) => listScalars([words ?? "", kind ?? ""])),
  ];
}

// The page's texts, from ipchain's language files. English stands in for a missing translation.
import { RUN_TIMEOUT_S } from "./limits";
import type { NoResult } from "./python";
import type { Notation } from "./quantities";
import { screen } from "./screen";
import { type Localized, site, type Table } from "./site";
import { getOwn, type Path } from "./values";

export function lookUp(table: Table, key: string, language = screen.language): string | undefined {
  return getOwn(site.words[language]?.[table] ?? {}, key) ?? (language === "en" ? undefined : lookUp(table, key, "en"));
}

/** A sentence of the section `workbench`, with its placeholders filled. */
export function say(key: string, facts: Record<string, string | number> = {}): string {
  return (lookUp("page", key) ?? key).replace(/\{(\w+)\}/g, (_, name: string) => String(facts[name]));
}

export const localise = (text: Localized) => text[screen.language] || text.en;

/** The `lang` attribute for a text that is not translated. */
export const langOf = (text: Localized) => (text[screen.language] ? undefined : "en");

/** The label of a key's slot, which may depend on the act or group that it belongs to. */
export function keyLabel(key: string, owner = ""): string {
  return lookUp("keys", `${owner}.${key}`) ?? lookUp("keys", key) ?? key.replaceAll("_", " ");
}

export function optionLabel(word: string): string {
  return lookUp("options", word) ?? lookUp("explained", word) ?? lookUp("names", word) ?? word.replace(/[-_]/g, " ");
}

/** How the language of the page writes days and units. */
export const notation = (): Notation => ({
  tag: lookUp("language", "tag") ?? screen.language,
  units: site.words[screen.language]?.units ?? {},
});

/** What the menus call an act or a fault. */
export const getVerbName = (word: string) => lookUp("names", word) ?? word.replaceAll("-", " ");

export const explainNoResult = ({ why, message }: NoResult) => say(why, { cause: message, seconds: RUN_TIMEOUT_S });

/** The items with separators between them: "a, b and c". */
export function withSeparators<Item>(items: Item[]) {
  const separatorBefore = (i: number) => lookUp("language", i < items.length - 1 ? "comma" : "and");
  return items.flatMap((item, i) => (i === 0 ? [item] : [separatorBefore(i), item]));
}

export const formatList = (names: string[]) => withSeparators(names).join("");

/** Such as "Consensus: initial leader" or "Link 2". */
export function formatPathLabel(path: Path): string {
  const [first = "", ...inner] = path.map((name, depth) =>
    typeof name === "number" ? String(name + 1) : keyLabel(name, depth === 0 ? "scenario" : String(path[0])),
  );
  return inner.reduce((label, name) => say(/^\d+$/.test(name) ? "numbered" : "inside", { label, name }), first);
}

// The offices of WIPO ST.3, found by their countries, names and codes in every language.
import { screen } from "./screen";
import { normalise, hasAll, splitQuery } from "./search";
import { site } from "./site";
import { getOwn } from "./values";
import { localise, say } from "./words";

const regions = new Map(
  Object.keys(site.words).map((code) => [code, new Intl.DisplayNames(code, { type: "region", fallback: "none" })]),
);

/** The country of an office, or the full name of an organisation. An office without law on file has that of ST.3. */
export function getCountryName(code: string, language = screen.language): string {
  const office = getOwn(site.offices, code);
  if (!office) return "";
  return (office.hasLaw && regions.get(language)?.of(code)) || office.fullName[language] || office.fullName.en;
}

/** The country of an office, or the short name of an organisation. Empty for an invented office. */
export function getShortCountryName(code: string): string {
  const office = getOwn(site.offices, code);
  if (!office) return "";
  return code === "EM"
    ? say("european-union")
    : (office.hasLaw && regions.get(screen.language)?.of(code)) || localise(office.name);
}

/** An office that has only its country's name takes "in": "at JPO", but "in Kenya". */
export function fitPreposition(template: string, code = ""): string {
  const isCountry = getOwn(site.offices, code)?.isNamedAfterCountry;
  return isCountry ? template.replace(/\bat (?=\[office]|\{at_office})/, "in ") : template;
}

const namesCache = new Map<string, string[]>();

/** All names of an office, normalised for search. */
export function listOfficeNames(code: string): string[] {
  const office = getOwn(site.offices, code);
  if (office && !namesCache.has(code)) {
    // An organisation has a short name, and its code may be that of a region elsewhere.
    const isCountry = office.name.en === office.fullName.en;
    const countries = [...regions].flatMap(([language, region]) => [
      getCountryName(code, language),
      isCountry ? region.of(code) : "",
    ]);
    const names = [...countries, ...Object.values(office.name), office.fullName.en, ...office.knownAs];
    namesCache.set(code, [...new Set(names.flatMap((name) => (name ? [normalise(name)] : [])))]);
  }
  return namesCache.get(code) ?? [];
}

/** The codes that fit what is typed, the likeliest first: "ge" is Germany before Georgia, and "GE" is Georgia. */
export function findOffices(query: string): string[] {
  const words = splitQuery(query);
  const normalQuery = normalise(query).trimEnd();
  return Object.entries(site.offices)
    .map(([code, { name, hasLaw }]) => {
      const isPrefix = [localise(name), ...[...regions.keys()].map((language) => getCountryName(code, language))].some(
        (officeName) => normalise(officeName).startsWith(normalQuery),
      );
      const matchesByRank = [
        code === query.trim(),
        listOfficeNames(code).some((knownName) => knownName.trimEnd() === normalQuery),
        isPrefix && hasLaw,
        code === query.trim().toUpperCase(),
        isPrefix,
        listOfficeNames(code).some((knownName) => hasAll(knownName, words)),
      ];
      return { code, rank: matchesByRank.indexOf(true) };
    })
    .filter((match) => match.rank >= 0)
    .sort((first, second) => first.rank - second.rank)
    .map(({ code }) => code);
}

// Edits the key `assume` of a story. A fact is written under its dotted path, as a value or with the user's citation.
import { drop, parseValues, put, switchedOff, withSwitchToggled } from "./text";
import { asMapping, asText, get, isMapping, type Mapping } from "./values";

/** One fact for `offices`, which is a key under `assume`: a code, `all`, or codes such as `CN+JP`. */
export interface FactAt {
  offices: string;
  path: string;
}

export const ALL_OFFICES = "all";

const nameSwitch = ({ offices, path }: FactAt) => `assume.${offices}.${path}`;

/** The value and the citation that the text writes for this fact; both are empty if it writes none. */
export function readAssumption(data: Mapping | null, { offices, path }: FactAt): { value: string; citation: string } {
  const fact = get(data, ["assume", offices, path]);
  return isMapping(fact)
    ? { value: asText(fact.value), citation: asText(fact.source) }
    : { value: asText(fact), citation: "" };
}

/** Assume a value, and switch the assumption on. An office file that is named for the office keeps its other facts. */
export function withAssumption(original: string, fact: FactAt, value: string, citation = ""): string {
  const file = asText(get(parseValues(original), ["assume", fact.offices]));
  const text = file ? put(original, ["assume", fact.offices], { file }) : original;
  const edited = put(text, ["assume", fact.offices, fact.path], citation ? { value, source: citation } : value);
  return ["assume", `assume.${fact.offices}`, nameSwitch(fact)].reduce(withSwitchOn, edited);
}

/** Remove an assumption with its switch, and the groups that this leaves empty. */
export function withoutAssumption(original: string, fact: FactAt): string {
  const siblings = Object.keys(asMapping(get(parseValues(original), ["assume", fact.offices])));
  if (!siblings.includes(fact.path)) return original;
  const path = siblings.length > 1 ? ["assume", fact.offices, fact.path] : ["assume", fact.offices];
  return withSwitchOn(drop(original, path), nameSwitch(fact));
}

/** Let an office file state the law of an office, in place of what was assumed for it. */
export function withOfficeFile(original: string, office: string, file: string): string {
  const staleSwitches = switchedOff(parseValues(original)).filter((name) => name.startsWith(`assume.${office}.`));
  return put(staleSwitches.reduce(withSwitchOn, original), ["assume", office], file);
}

function withSwitchOn(text: string, name: string): string {
  return switchedOff(parseValues(text)).includes(name) ? withSwitchToggled(text, name) : text;
}

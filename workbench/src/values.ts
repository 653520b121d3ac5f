// The plain values of a parsed scenario, and the paths into them.

export type Value = string | Value[] | Mapping;
export interface Mapping {
  [key: string]: Value | undefined;
}
export type Path = (string | number)[];

export const isMapping = (value: unknown): value is Mapping =>
  typeof value === "object" && value !== null && !Array.isArray(value);
export const asList = (value: Value | undefined): Value[] => (Array.isArray(value) ? value : []);
export const asMapping = (value: Value | undefined): Mapping => (isMapping(value) ? value : {});
export const asText = (value: Value | undefined): string => (typeof value === "string" ? value : "");
export const isPathWithin = (outer: Path, inner: Path) => outer.every((key, i) => key === inner[i]);

/** Look up an own property. The key may be a user's text, such as `constructor`. */
export const getOwn = <T>(table: Record<string, T>, key: string): T | undefined =>
  Object.hasOwn(table, key) ? table[key] : undefined;

export function get(value: Value | null | undefined, path: Path): Value | undefined {
  let inner = value ?? undefined;
  for (const key of path) inner = typeof key === "number" ? asList(inner)[key] : getOwn(asMapping(inner), key);
  return inner;
}

export const entries = (data: Mapping | null, list: string) => asList(get(data, [list])).map(asMapping);

/** The id that ipchain gives a step or a fault. */
export const getEntryId = (list: string, entry: Mapping, i: number) =>
  asText(entry.id) || `${list.replace(/s$/, "")}-${i + 1}`;

export const isSame = (first: unknown, second: unknown) => JSON.stringify(first) === JSON.stringify(second);

/** Every scalar inside this value. */
export function listScalars(value: Value | null | undefined): string[] {
  return typeof value === "string" ? [value] : Object.values(value ?? {}).flatMap(listScalars);
}

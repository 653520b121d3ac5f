// Text search that ignores case, accents, punctuation and plurals.

/** Remove case, accents and punctuation, and put a space before each word. `license` becomes `licence`. */
export const normalise = (text: string) =>
  ` ${text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase()}`
    .replace(/[^\p{L}\p{N}]+/gu, " ")
    .replaceAll("licens", "licenc");

/** Chinese has no spaces, so its words are found anywhere. Others are found where a word begins, singular or plural. */
export function splitQuery(query: string): string[] {
  const words = normalise(query).match(/\p{Script=Han}+|[^\p{Script=Han} ]+/gu) ?? [];
  return words.map((word) => (/\p{Script=Han}/u.test(word) ? word : ` ${word.replace(/(...[^s])s$/, "$1")}`));
}

/** True if the normalised text contains all the words. */
export const hasAll = (text: string, words: string[]) => words.every((word) => text.includes(word));

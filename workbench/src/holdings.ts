// Edits the key `holdings` of a story: the register files of its offices.
import type { Story } from "./story";
import { put } from "./text";
import { asMapping, get, listScalars, type Mapping } from "./values";

/** An office's holdings as a mapping, also if the text names only their files. */
export function getHoldingKeys(story: Story, code: string): Mapping {
  const holding = get(story.data, ["holdings", code]);
  return typeof holding === "string" || Array.isArray(holding) ? { files: holding } : asMapping(holding);
}

/** Give an office these files. If they replace its register, the keys on how to read that one do not stay. */
export function withRegisterFiles(story: Story, code: string, files: string[]): string {
  const keys = getHoldingKeys(story, code);
  const isReplaced = listScalars(keys.files).some((file) => !files.includes(file));
  const named = listScalars(keys.named).filter((right) => listScalars(story.data?.ask).includes(right));
  const kept = isReplaced ? { ...(named.length > 0 && { named }) } : keys;
  const written = files.length > 1 ? files : files[0];
  return put(story.text, ["holdings", code], { ...kept, files: written, unreadable: kept.unreadable ?? "skip" });
}

/** List an imported right under `named`, since a run tracks only those that are listed or that a step names. */
export function withRightNamed(text: string, story: Story, id: string): string {
  const right = story.latest?.answer.rights.find((candidate) => candidate.id === id);
  if (!right?.isImported) return text;
  const keys = getHoldingKeys(story, right.office);
  const named = listScalars(keys.named);
  return named.includes(id) ? text : put(text, ["holdings", right.office], { ...keys, named: [...named, id] });
}

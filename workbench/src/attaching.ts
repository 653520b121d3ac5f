// Attaches a dropped register, mapping or office file to the open story. No file replaces another unasked.
import { withOfficeFile } from "./assumptions";
import { askForChoice } from "./dialog";
import { getHoldingKeys, withRegisterFiles } from "./holdings";
import { officeName, listOffices } from "./options";
import type { Story } from "./story";
import { parseValues, put } from "./text";
import { asText, get, listScalars } from "./values";
import { formatList, say } from "./words";

export const MAPPING = /\.mapping\.ya?ml$/i;
const YAML_WORD = /[^\s"',[\]{}]+/g;

/** A user's file never takes a shipped file's name: a link or a reload would silently bring back the shipped one. */
const nameOwnFile = (story: Story, name: string) => (story.original?.files.has(name) ? `own-${name}` : name);

const hasBytes = (file: Uint8Array | undefined, bytes: Uint8Array) =>
  file?.length === bytes.length && file.every((byte, i) => byte === bytes[i]);

/** True if the text, or the file that it extends, has this name as a value or in a change: `assume.KE=KE.yaml`. */
export function namesFile({ data, text, files }: Story, name: string): boolean {
  if (!data) return text.includes(name);
  const base = parseValues(new TextDecoder().decode(files.get(asText(data.extends))));
  return listScalars([data, base ?? {}]).some((value) => value === name || value.endsWith(`=${name}`));
}

export const isNamedFile = (story: Story, name: string) =>
  namesFile(story, name) || namesFile(story, nameOwnFile(story, name));

/** Ask whether a file replaces the `earlier` ones. Undefined if the user declines. */
async function askToReplace(file: string, earlier: string[], { canKeepBoth = false } = {}) {
  if (earlier.length === 0) return "replace";
  const choices = (canKeepBoth ? ["keep-both", "replace"] : ["replace"]).map((value) => ({ value, label: say(value) }));
  return askForChoice(say("pick-replacement", { file, earlier: formatList(earlier) }), choices);
}

/** Attach a file that the text names. If it replaces a shipped file, the text gets its new name. */
export async function attachNamedFile(story: Story, name: string, bytes: Uint8Array): Promise<void> {
  const ownName = nameOwnFile(story, name);
  const isNamed = namesFile(story, ownName);
  if (hasBytes(story.files.get(isNamed ? ownName : name), bytes)) return;
  const canKeepBoth = !/\.ya?ml$/i.test(name);
  const choice = await askToReplace(name, isNamed && story.files.has(ownName) ? [ownName] : [], { canKeepBoth });
  if (choice === "replace") {
    story.attach(ownName, bytes);
    story.edit(story.text.replace(YAML_WORD, (word) => (word === name ? ownName : word)));
  } else if (choice) {
    let number = 2;
    while (namesFile(story, `${number}-${name}`)) number++;
    await attachRegister(story, `${number}-${name}`, bytes);
  }
}

export async function attachOfficeFile(story: Story, code: string, name: string, bytes: Uint8Array): Promise<void> {
  const isAssumed = get(story.data, ["assume", code]) !== undefined;
  const earlier = isAssumed ? [say("assumed-for", { office: officeName(story.data, code) })] : [];
  if (!(await askToReplace(name, earlier))) return;
  story.attach(name, bytes);
  story.edit(withOfficeFile(story.text, code, name));
}

/** Ask which office a register or its mapping belongs to, and enter it. A mapping may come before its register. */
export async function attachRegister(story: Story, droppedName: string, bytes: Uint8Array): Promise<void> {
  const name = nameOwnFile(story, droppedName);
  const offices = listOffices(story.data).map((value) => ({ value, label: officeName(story.data, value) }));
  const code = await askForChoice(say("pick-holder", { file: name }), offices);
  if (!code) return;

  const isMapping = MAPPING.test(name);
  const keys = getHoldingKeys(story, code);
  const earlier = listScalars(isMapping ? keys.mapping : keys.files);
  const choice = await askToReplace(name, earlier, { canKeepBoth: !isMapping });
  if (!choice) return;
  story.attach(name, bytes);
  if (isMapping) story.edit(put(story.text, ["holdings", code], { ...keys, mapping: name }));
  else story.edit(withRegisterFiles(story, code, choice === "replace" ? [name] : [...earlier, name]));
}

// Files that come in and go out. A dropped file is read here and in the worker, and is sent nowhere.
import { ask, Pick } from "./dialog";
import { MOST_FILE_BYTES, MOST_TEXT_BYTES, sizeText } from "./limits";
import { officeName, officesOf } from "./options";
import { openStory, plainName } from "./route";
import { screen, update } from "./screen";
import { site } from "./site";
import type { Story } from "./story";
import { asMapping, get, leaves, put } from "./text";
import { give, type Role } from "./verification";
import { say } from "./words";

const SCENARIO = /(\.ipchain|\.needs)?\.ya?ml$/i;
const MAPPING = /\.mapping\.ya?ml$/i;
const isScenario = (name: string) => SCENARIO.test(name) && !MAPPING.test(name);
const CERTIFICATE = /\.certificate\.txt$/i;

/** The file cannot be used; the message says why. */
class Refused extends Error {}

/** With a `role`, the file is taken for that, whatever it looks like. */
export function FileButton({ label, role }: { label: string; role?: Role }) {
  const chosen = (input: HTMLInputElement) => {
    void take([...(input.files ?? [])], role);
    input.value = ""; // so that the same file can be chosen again
  };
  return (
    <label class="button">
      {label}
      <input class="unseen" type="file" multiple={!role} onChange={(event) => chosen(event.currentTarget)} />
    </label>
  );
}

/** Scenarios and certificates come first, because the other files may belong to them. */
export async function take(files: File[], role?: Role): Promise<void> {
  const rank = ({ name }: File) => (CERTIFICATE.test(name) ? 0 : isScenario(name) ? 1 : 2);
  for (const file of files.sort((one, other) => rank(one) - rank(other))) {
    try {
      await takeOne(file, role);
    } catch (error) {
      update({ note: error instanceof Refused ? error.message : say("unreadable-file", { file: file.name }) });
    }
  }
}

async function roleOf(file: File): Promise<Role | undefined> {
  const start = await file.slice(0, 200).text();
  if (CERTIFICATE.test(file.name) || start.includes("BEGIN IPCHAIN CERTIFICATE")) return "certificate";
  return screen.page === "certificate" || file.name.endsWith(".keys.json") ? "keys" : undefined;
}

async function takeOne(file: File, role?: Role): Promise<void> {
  role ??= await roleOf(file);
  if (role) return void give(role, file.name, await bytesOf(file, MOST_FILE_BYTES));
  const { story } = screen;
  const name = plainName(file.name);
  if (story && leaves(story.data).includes(name)) return story.attach(name, await bytesOf(file, MOST_FILE_BYTES));
  if (isScenario(name)) return openStory(name.replace(SCENARIO, ""), await textOf(file));
  if (!MAPPING.test(name) && !site.registerSuffixes.some((suffix) => name.toLowerCase().endsWith(suffix))) {
    throw new Refused(say("unknown-file", { file: file.name }));
  }
  if (!story?.data || story.isNeeds) throw new Refused(say("open-first", { file: file.name }));
  askForHolder(story, name, await bytesOf(file, MOST_FILE_BYTES));
}

function askForHolder(story: Story, name: string, bytes: Uint8Array): void {
  const enter = (code: string) => {
    story.attach(name, bytes);
    const held = get(story.data, ["holdings", code]);
    const keys = typeof held === "string" || Array.isArray(held) ? { files: held } : asMapping(held);
    // A mapping may come before its register; the keys of an earlier register do not stay.
    const entered = MAPPING.test(name)
      ? { ...keys, mapping: name }
      : { ...(keys.files ? {} : keys), files: name, unreadable: "skip" };
    story.edit(put(story.text, ["holdings", code], entered));
  };
  ask(say("pick-holder", { file: name }), () => (
    <div class="choices">
      {officesOf(story.data).map((code) => (
        <Pick key={code} name={officeName(story.data, code)} onPick={() => enter(code)} />
      ))}
    </div>
  ));
}

async function bytesOf(file: File, mostBytes: number): Promise<Uint8Array> {
  if (file.size > mostBytes) throw new Refused(say("large-file", { file: file.name, most: sizeText(mostBytes) }));
  return new Uint8Array(await file.arrayBuffer());
}

/** Windows' editors may write UTF-16, with its byte order mark. */
async function textOf(file: File): Promise<string> {
  const bytes = await bytesOf(file, MOST_TEXT_BYTES);
  const encoding = { 0xff: "utf-16le", 0xfe: "utf-16be" }[bytes[0] ?? 0] ?? "utf-8";
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    if (text.trim()) return text;
  } catch {
    // refused below
  }
  throw new Refused(say("not-text", { file: file.name }));
}

/** Offer a text as a download. */
export function save(name: string, text: string): void {
  const link = document.createElement("a");
  link.download = name;
  link.href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  link.click();
}

// Opening and saving files. A dropped file is read only here and in the worker, and is never uploaded.
import { attachNamedFile, attachOfficeFile, attachRegister, isNamedFile, MAPPING } from "./attaching";
import { MAX_FILE_BYTES, MAX_TEXT_BYTES, formatSize } from "./limits";
import { listOffices } from "./options";
import { openStory, sanitiseName } from "./route";
import { screen, update } from "./screen";
import { site } from "./site";
import { provideFile, type Role } from "./verification";
import { say } from "./words";

const SCENARIO = /(\.ipchain|\.needs)?\.ya?ml$/i;
const OFFICE_FILE = /^([A-Z]{2})\.ya?ml$/;
const isScenario = (name: string) => SCENARIO.test(name) && !MAPPING.test(name);
/** Python reads no larger certificate or keys file. */
const MAX_CERTIFICATE_BYTES = 1024 * 1024;

/** The file cannot be used; the message says why. */
class Refused extends Error {}

/** A file chooser. With a `role`, the file is treated as a certificate or as keys, whatever it looks like. */
export function FileButton({ label, role }: { label: string; role?: Role }) {
  const openChosen = (input: HTMLInputElement) => {
    void openFiles([...(input.files ?? [])], role);
    input.value = ""; // so that the same file can be chosen again
  };
  return (
    <label class="button">
      {label}
      <input class="unseen" type="file" multiple={!role} onChange={(event) => openChosen(event.currentTarget)} />
    </label>
  );
}

/** Open the files one by one. Certificates and scenarios come first, because the other files may belong to them. */
export async function openFiles(files: File[], givenRole?: Role): Promise<void> {
  const dropped = await Promise.all(files.map(async (file) => ({ file, role: givenRole ?? (await detectRole(file)) })));
  const rank = ({ file: { name }, role }: (typeof dropped)[number]) => {
    if (role) return 0;
    return isScenario(name) && !OFFICE_FILE.test(name) ? 1 : 2;
  };
  const filledRoles = new Set<Role>();
  const refusals = [];
  for (const { file, role: detected } of dropped.sort((first, second) => rank(first) - rank(second))) {
    // A consortium file can serve as the keys.
    const role = detected ?? (screen.page === "certificate" ? "keys" : undefined);
    try {
      if (role && filledRoles.has(role)) throw new Refused(say("one-at-a-time", { file: file.name }));
      if (role) {
        filledRoles.add(role);
        void provideFile(role, file.name, await readBytes(file, MAX_FILE_BYTES));
      } else await openFile(file);
    } catch (error) {
      refusals.push(error instanceof Refused ? error.message : say("unreadable-file", { file: file.name }));
    }
  }
  // Opening a file clears the note.
  if (refusals.length > 0) update({ note: refusals.join(" ") });
}

/** The content counts too: a browser renames a second download, and a certificate may stand anywhere in a mail. */
async function detectRole(file: File): Promise<Role | undefined> {
  const start = await file
    .slice(0, MAX_CERTIFICATE_BYTES)
    .text()
    .catch(() => "");
  if (/\.certificate\.txt$/i.test(file.name) || start.includes("BEGIN IPCHAIN CERTIFICATE")) return "certificate";
  return file.name.endsWith(".keys.json") || start.includes('"ipchain-keys"') ? "keys" : undefined;
}

async function openFile(file: File): Promise<void> {
  const { story } = screen;
  const name = story && isNamedFile(story, file.name) ? file.name : sanitiseName(file.name);
  if (story && isNamedFile(story, name)) return attachNamedFile(story, name, await readBytes(file, MAX_FILE_BYTES));
  const office = OFFICE_FILE.exec(name)?.[1];
  if (story && office && listOffices(story.data).includes(office)) {
    return attachOfficeFile(story, office, name, await readBytes(file, MAX_TEXT_BYTES));
  }
  if (isScenario(name)) return openStory(name.replace(SCENARIO, ""), await readText(file));
  if (!MAPPING.test(name) && !site.registerSuffixes.some((suffix) => name.toLowerCase().endsWith(suffix))) {
    throw new Refused(say("unknown-file", { file: file.name }));
  }
  if (!story?.data || story.isNeeds) throw new Refused(say("open-first", { file: file.name }));
  await attachRegister(story, name, await readBytes(file, MAX_FILE_BYTES));
}

async function readBytes(file: File, maxBytes: number): Promise<Uint8Array> {
  if (file.size > maxBytes) throw new Refused(say("large-file", { file: file.name, most: formatSize(maxBytes) }));
  return new Uint8Array(await file.arrayBuffer());
}

/** Windows' editors may write UTF-16, with its byte order mark. */
async function readText(file: File): Promise<string> {
  const bytes = await readBytes(file, MAX_TEXT_BYTES);
  const encoding = { 0xff: "utf-16le", 0xfe: "utf-16be" }[bytes[0] ?? 0] ?? "utf-8";
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    if (text.trim()) return text;
  } catch {
    // refused below
  }
  throw new Refused(say("not-text", { file: file.name }));
}

/** Offer a file as a download. */
export function save(name: string, content: string | Uint8Array): void {
  const link = document.createElement("a");
  link.download = name;
  link.href = URL.createObjectURL(new Blob([content.slice()], { type: "application/octet-stream" }));
  link.click();
}

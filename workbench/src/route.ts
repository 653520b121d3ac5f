// Routing by URL fragment: none is the front page, `#id` a story of this browser, `#name/1/...` a link,
// `#/start` and `#/start/question` begin a new story, `#/certificate` verifies a certificate, and
// `#/harmonisation` and `#/harmonisation/cell` show the harmonisation table.
// While a story is shown, the address is its link.
import { nameOf } from "./draft";
import { MAX_TEXT_BYTES, formatSize } from "./limits";
import {
  buildLink,
  CERTIFICATE_FRAGMENT,
  HARMONISATION_FRAGMENT,
  linkPrefixOf,
  START_FRAGMENT,
  TooLarge,
  unpackLink,
} from "./link";
import { focus, type Screen, screen, update } from "./screen";
import { loadShownId, storeShownId } from "./storage";
import { Story } from "./story";
import { say } from "./words";

/** The link is written this long after the last keystroke, because browsers limit how often the address may change. */
const ADDRESS_PAUSE_MS = 600;

/** The state of an entry in the browser's history. `isStored`: the storage had the text of its address. */
type HistoryEntry = Partial<Pick<Story, "id" | "token" | "isStored">> | null;

/** The fragment that the page has followed or written. Any other is a navigation that `route` has yet to follow. */
let currentHash = "";
/** The story and text for which the address was last updated. */
let addressed: { id: string; text: string } | null = null;

/** A valid file name on every system. Ordinary names stay as they are, because the trace hash depends on them. */
export function sanitiseName(name: string): string {
  return name.replace(/[^\p{L}\p{M}\p{N} ._()+,&'-]|^[. ]/gu, "_").slice(-80) || "_";
}

export async function route({ isPageLoad = false } = {}): Promise<void> {
  if (findRequestedPage() !== "front") return show(null);
  const { hash } = location;
  const [encoded = "", version, packed = ""] = hash.slice(1).split("/");
  if (isPageLoad && version) restoreHistoryEntry();
  // Back and Forward lead to a story as it is now. A reload needs the text in the address, which may not be stored.
  const visited = isPageLoad && packed ? undefined : findVisitedStory();
  if (visited) return visited === screen.story ? adoptAddress() : show(visited);
  try {
    const id = decodeURIComponent(encoded);
    const name = sanitiseName(nameOf(id));
    const wasRemoved = version !== undefined && history.state !== null && !packed;
    if (version === undefined || wasRemoved) {
      const ownId = name + id.slice(nameOf(id).length);
      show(id && !wasRemoved && Story.exists(ownId) ? Story.named(ownId) : null);
      if (id && !screen.story) update({ note: say("unknown-question") });
    } else {
      const text = version === "1" ? await unpackLink(packed) : "";
      if (!text.trim()) throw new Error("no story");
      if (location.hash !== hash) return;
      const reloaded = findReloadedStory(name, text);
      if (reloaded) show(reloaded);
      else showText(name, text, { isLink: true });
    }
  } catch (error) {
    show(null);
    update({
      note: error instanceof TooLarge ? say("large-link", { most: formatSize(MAX_TEXT_BYTES) }) : say("bad-link"),
    });
  }
}

/** Show a text under this name, in a new entry of the browser's history. No other story is replaced. */
export function openStory(name: string, text: string): void {
  history.pushState(null, "");
  showText(name, text);
}

const showText = (name: string, text: string, { isLink = false } = {}) =>
  show(Story.open(sanitiseName(name), text.replaceAll("\r\n", "\n"), { isLink }));

/** Chromium reloads an address without its history state, if the old page changes the address meanwhile. */
function restoreHistoryEntry(): void {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  const id = loadShownId();
  if (id && navigation?.type === "reload" && history.state === null) history.replaceState({ id, isStored: true }, "");
}

/** The story that this entry of the browser's history showed, unless it was removed. */
function findVisitedStory(): Story | undefined {
  const entry = history.state as HistoryEntry;
  const id = Story.listOpen().find(({ token }) => token === entry?.token)?.id ?? entry?.id;
  return id && Story.exists(id) ? Story.named(id) : undefined;
}

/** The story whose link is in the address, also if another tab has edited it since. */
function findReloadedStory(name: string, linkText: string): Story | undefined {
  const story = findVisitedStory();
  if (story?.name !== name) return undefined;
  // Versions that differ only in a confidential text have the same link.
  if (story.linkText === linkText) return story;
  // Otherwise the address may have the only copy of its text.
  if (!story.isChanged || !(history.state as HistoryEntry)?.isStored) return undefined;
  story.notice = "newest-text";
  return story;
}

/** Make the address the link of the story shown. Until that is packed it is incomplete, never an earlier text's. */
export function updateAddress(): void {
  const { story } = screen;
  if (!story || location.hash !== currentHash) return;
  const { id, token, isStored, name, text } = story;
  if (addressed?.id === id && addressed.text === text) return;

  const replaceAddress = (address: string) => {
    history.replaceState({ id, token, isStored, tab: screen.tab }, "", address);
    storeShownId(isStored ? id : "");
    currentHash = location.hash;
  };
  if (addressed?.id !== id || !currentHash.endsWith("/")) replaceAddress(linkPrefixOf(name));
  const request = (addressed = { id, text });
  const writeLink = async () => {
    const linkText = addressed === request && story.linkText;
    const link = linkText && linkText.trim() && (await buildLink(name, linkText));
    if (link && addressed === request && location.hash === currentHash) replaceAddress(link);
  };
  setTimeout(() => void writeLink(), story.isTyping ? ADDRESS_PAUSE_MS : 0);
}

function adoptAddress(change: Partial<Screen> = {}): void {
  currentHash = location.hash;
  addressed = null;
  update(change);
}

function findRequestedPage() {
  if (location.hash === CERTIFICATE_FRAGMENT) return "certificate";
  if (`${location.hash}/`.startsWith(`${HARMONISATION_FRAGMENT}/`)) return "harmonisation";
  return `${location.hash}/`.startsWith(`${START_FRAGMENT}/`) ? "start" : "front";
}

function show(story: Story | null): void {
  if (!story) storeShownId("");
  const page = story ? "front" : findRequestedPage();
  const starter = page === "start" ? location.hash.slice(START_FRAGMENT.length + 1) : "";
  adoptAddress({ story, page, starter, tab: !story || story.data ? "story" : "yaml", note: "", dialog: null });
  scrollTo(0, 0);
  focus("h1");
  focus(".start [role=combobox]");
  focus(".start #name");
}

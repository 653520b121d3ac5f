// The page: a bar, and below it a story or one of `PAGES`.
import { render } from "preact";

import { Certificate } from "./certificate";
import { Modal } from "./dialog";
import { getTitle } from "./editor";
import { openFiles } from "./files";
import { Front, FrontTools } from "./front";
import { Harmonisation, HarmonisationTools } from "./harmonisation";
import { python } from "./python";
import { Question, Tools } from "./question";
import { route, updateAddress } from "./route";
import { screen, update } from "./screen";
import { site } from "./site";
import { Start } from "./start";
import { store } from "./storage";
import { Story } from "./story";
import type { Role } from "./verification";
import { localise, lookUp, say } from "./words";

const PAGES = { front: Front, start: Start, certificate: Certificate, harmonisation: Harmonisation };
const PAGE_TOOLS = { front: FrontTools, start: FrontTools, certificate: () => null, harmonisation: HarmonisationTools };

function App() {
  const { story, note, dialog, language, page } = screen;
  const Page = PAGES[page];
  const PageTools = PAGE_TOOLS[page];
  const chooseLanguage = (code: string) => {
    store("language", code);
    update({ language: code, note: "" });
  };
  return (
    <>
      <header class="bar">
        {story || page !== "front" ? <a href="#">← {say("findings")}</a> : <b>ipchain</b>}
        <small>
          {page !== "certificate" && say("simulated")} {language !== "en" && say("translation")}
        </small>
        <div class="tools">{story ? <Tools story={story} /> : <PageTools />}</div>
        {Object.keys(site.words)
          .filter((code) => code !== language)
          .map((code, i) => (
            <button key={i} class="quiet" lang={lookUp("language", "tag", code)} onClick={() => chooseLanguage(code)}>
              {lookUp("language", "name", code)}
            </button>
          ))}
      </header>
      <p class="note" role="alert">
        {note || (story && describeOpening(story))}
      </p>
      {story ? <Question story={story} /> : <Page />}
      {!story && (
        <footer>
          <a href="licences.html">{say("licences")}</a>
        </footer>
      )}
      {dialog && <Modal key={dialog.title} {...dialog} />}
    </>
  );
}

function describeOpening({ isStored, notice, id, newEdition }: Story): string {
  const storage = isStored ? notice && say(notice, { id }) : say("not-stored");
  const law = newEdition && say("older-edition", { edition: newEdition });
  return [storage, law].filter(Boolean).join(" ");
}

/** Undo and redo with the usual keys, except in a text field, which has its own history. */
function onKey(event: KeyboardEvent): void {
  const { story, dialog } = screen;
  const isTyping = event.target instanceof HTMLInputElement || event.target instanceof HTMLTextAreaElement;
  if (!story || dialog || isTyping || !(event.ctrlKey || event.metaKey)) return;
  const key = event.key.toLowerCase();
  if (key !== "z" && key !== "y") return;
  event.preventDefault();
  if (key === "y" || event.shiftKey) story.redo();
  else story.undo();
}

const root = document.body.appendChild(document.createElement("div"));
const crashNote = document.createElement("p");
crashNote.className = "note crash";
crashNote.setAttribute("role", "alert");

/** Report an error of the page itself, after which nothing on it can be trusted. Avoids Preact, which may be stuck. */
function showCrash(error: unknown): void {
  crashNote.textContent = say("page-failed", { cause: String(error) });
  root.before(crashNote);
}

screen.draw = () => {
  document.documentElement.lang = lookUp("language", "tag") ?? screen.language;
  try {
    document.title = `${screen.story ? localise(getTitle(screen.story)) : say(`title-${screen.page}`)} · ipchain`;
    updateAddress();
    render(<App />, root);
  } catch (error) {
    showCrash(error);
    console.error(error);
  }
};
// An event without an error, such as a resize observer's, is only a notice. A story reports its own damaged file.
const STORIES = new URL("stories/", location.href).href;
addEventListener("error", ({ error, filename }) => {
  if (error && !filename.startsWith(STORIES)) showCrash(error);
});
addEventListener("unhandledrejection", ({ reason }) => showCrash(reason));
addEventListener("hashchange", () => {
  if (crashNote.isConnected) render(null, root);
  crashNote.remove();
  void route();
});
addEventListener("beforeunload", (event) => {
  // A slot enters its text only when it loses the focus.
  document.querySelector<HTMLElement>(".slot input:focus")?.blur();
  if (Story.listOpen().some((story) => !story.isStored)) event.preventDefault();
});
addEventListener("keydown", onKey);
addEventListener("dragover", (event) => event.preventDefault());
addEventListener("drop", (event) => {
  if (!event.dataTransfer?.files.length) return;
  event.preventDefault();
  const zone = event.target instanceof Element ? event.target.closest<HTMLElement>("[data-role]") : null;
  const files = [...event.dataTransfer.files];
  void openFiles(files, files.length === 1 ? (zone?.dataset.role as Role | undefined) : undefined);
});
document.querySelector(".fallback")?.remove();
void route({ isPageLoad: true });
// If Python cannot start, the first change says so; reading needs none.
python.start().catch(() => {});

// One open scenario. Its text is the only state: all else is Python's result for that text, or for an earlier one.
import { deriveOwnScenario, type OwnScenario } from "./inherited";
import { ALL_SEEDS, COMPARED_SEEDS, RUN_TIMEOUT_S, MAX_TEXT_BYTES, formatSize } from "./limits";
import { fromBase64 } from "./link";
import { asNoResult, type Files, NoResult, type Progress, python, hintPython } from "./python";
import { redact } from "./redaction";
import { screen, update } from "./screen";
import {
  type Answer,
  type Certificates,
  type CurrentText,
  type Differences,
  type Hint,
  type PrebuiltRuns,
  loadPrebuiltRuns,
  type Reply,
  findCase,
  findShipped,
  site,
  type SlotError,
} from "./site";
import { store, loadStored, listStoredKeys } from "./storage";
import { isNeedsFile, toOffset, pathsAt, parseValues, switchedOff, withoutValues, withSwitchToggled } from "./text";
import { asText, get, isSame, type Mapping, getOwn, type Path } from "./values";
import { formatList, formatPathLabel, say } from "./words";

declare module "./screen" {
  interface Screen {
    story?: Story | null;
  }
}

export interface Run {
  text: string;
  data: Mapping | null;
  files: Files;
  answer: Answer;
  /** The seeds that Python was asked for; missing in a prebuilt run. */
  seeds?: number;
  /** By language, the reports of a run of all seeds. Python may forget that run, and repeating it takes minutes. */
  reports?: Map<string, string>;
  /** By switch. They belong to the run, so that none survives an edit. */
  hints: Map<string, Hint>;
}

export interface Problem extends SlotError {
  path: Path;
}

/** A run starts this long after the last keystroke. */
const TYPING_PAUSE_MS = 300;
/** Keystrokes without such a pause between them are undone together. */
const BURST_MS = 1500;
/** An edit cancels the run in progress once that is this old: starting a new Python takes about as long. */
const PATIENCE_MS = 5000;

/** Hints begin after such a pause, because a further edit would make them useless. */
const HINT_PAUSE_MS = 1000;
/** This many earlier runs are cached, so that Undo and the switches need no new run. */
const MAX_CACHED_RUNS = 40;

/** Python decides which editions are older. Only such texts need to wait for it. */
const MAY_NAME_EDITION = /\blaw\W+\d{4}-\d\d\b/;

const openStories = new Map<string, Story>();

/**
 * A story is stored under its id: its name, or `name~2`, `name~3` for further versions. All versions run under the
 * same name, because the trace hash and a shipped story's files depend on it.
 */
export const nameOf = (id: string) => id.replace(/~\d+$/, "");

const findShippedText = (name: string) => (findShipped(name) ?? findCase(name))?.text ?? "";

/** The user's text under this id; null if the id is free. */
function findOwnText(id: string): string | null {
  const story = openStories.get(id);
  return story && !story.isStored ? story.text : loadStored(`story:${id}`);
}

function findFreeId(name: string): string {
  let id = name;
  for (let number = 2; findOwnText(id) !== null; number++) id = `${name}~${number}`;
  return id;
}

export class Story {
  readonly name: string;
  /** Identifies the story in the browser's history, because a conflict changes its id. */
  readonly token = Math.random();
  /** False if the storage is full or forbidden. */
  isStored = true;
  /** The key of the sentence that says why the story has just got a free id. */
  notice: "other-version" | "other-tab" | null = null;
  /** The edition of the law under which the story runs, if an older one has just been removed from its text. */
  newEdition = "";
  text = "";
  /** The text as values; null if it cannot be shown as sentences. */
  data: Mapping | null = null;
  files: Files = new Map();
  /** The shipped question's run, the latest one, and the one from which changes are counted. */
  readonly original: Run | null = null;
  latest: Run | null = null;
  pinned: Run | null = null;
  /** The switches that have changed the answer, or were used. Their rows are no longer collapsed. */
  readonly mattered = new Set<string>();
  /** Why the hints of the latest run are incomplete. */
  hintFailure: NoResult | null = null;
  problems: Problem[] = [];
  /** Set while Python starts or works for this story. */
  work: "starting" | Progress | null = null;
  failure: NoResult | null = null;
  readonly redoStack: string[] = [];
  readonly undoStack: string[] = [];

  /** True once the user has requested a run. Advice is slow, so an edited needs file is only validated until then. */
  isRunRequested = false;

  /** What this tab last read or wrote under the id. Any other text there comes from another tab. */
  private storedText: string | null = null;
  private derived: { text: string; language: string; own: OwnScenario } | undefined;
  private typedAt = -Infinity;
  private beganAt = 0;
  private timer = 0;
  private isHinting = false;
  private runs: Run[] = [];
  private prebuilt: PrebuiltRuns | undefined;
  private readonly loading: Promise<void> | undefined;

  private constructor(public id: string) {
    this.name = nameOf(id);
    const question = findShipped(this.name);
    if (question) {
      this.files = new Map(Object.entries(question.files).map(([file, base64]) => [file, fromBase64(base64)]));
      this.text = question.text;
      this.data = parseValues(this.text);
      this.original = {
        text: this.text,
        data: this.data,
        files: this.files,
        answer: question.answer,
        hints: new Map(),
      };
      this.latest = this.pinned = this.original;
      if (question.answer.switches.length > 0) this.loading = withTimeout(this.load(this.original));
    }
  }

  /** The story of this id as any tab last left it: shipped, kept in this browser, or empty. */
  static named(id: string): Story {
    const story = openStories.get(id) ?? new Story(id);
    openStories.set(id, story);
    story.notice = null;
    if (story.isStored) {
      story.storedText = loadStored(`story:${id}`);
      story.edit(story.storedText ?? story.shippedText);
      void story.removeOlderEditions();
    }
    return story;
  }

  /** The version of this name that has the text of a file or link. A new text gets a free id. */
  static open(name: string, text: string, { isLink = false } = {}): Story {
    const ids = Story.changed().filter((id) => nameOf(id) === name);
    const knownId =
      ids.find((id) => findOwnText(id) === text) ??
      (isLink && ids.find((id) => redact(findOwnText(id) ?? "") === text));
    if (knownId) return Story.named(knownId);

    const id = findFreeId(name);
    // A discarded story must not hand down its runs, files and Undo.
    if (text !== findShippedText(name)) openStories.delete(id);
    const story = Story.named(id);
    story.edit(text);
    void story.removeOlderEditions();
    if (id !== name) story.notice = "other-version";
    return story;
  }

  static listOpen = () => [...openStories.values()];

  /** The ids of the stories that differ from what is shipped. */
  static changed = () =>
    [...new Set([...listStoredKeys("story:"), ...openStories.keys()])].filter((id) => findOwnText(id) !== null);

  /** The title of a story that is kept in this browser, without opening it. */
  static findStoredTitle = (id: string) => asText(parseValues(findOwnText(id) ?? "")?.title) || id;

  static exists = (id: string) => Boolean(findOwnText(id) || findShippedText(nameOf(id)));

  /** What is run and saved. Its description is in the language of the page. */
  get own(): OwnScenario {
    if (this.derived?.text !== this.text || this.derived.language !== screen.language) {
      this.derived = { text: this.text, language: screen.language, own: deriveOwnScenario(this.text) };
    }
    return this.derived.own;
  }

  get isTyping(): boolean {
    return performance.now() - this.typedAt < BURST_MS;
  }

  get isAnswered(): boolean {
    return this.matchesText(this.latest);
  }

  get isNeeds(): boolean {
    return isNeedsFile(this.text);
  }

  /** The text of the shipped question or worked case of this name; empty for the user's own story. */
  get shippedText(): string {
    return findShippedText(this.name);
  }

  /** The text for a link; null if there can be none. A shipped text has no secrets. */
  get linkText(): string | null {
    return this.isChanged ? redact(this.text) : this.text;
  }

  get isChanged(): boolean {
    return this.text !== this.shippedText;
  }

  /** The earliest run since `pinned` that answered the current question, unless that is the latest run itself. */
  get before(): Run | undefined {
    const getQuestion = (run: Run | null) => run?.answer.questions.slice(0, 1).map(({ kind, slots }) => [kind, slots]);
    const first = [this.pinned, ...this.runs].find((run) => run && isSame(getQuestion(run), getQuestion(this.latest)));
    return first && first !== this.latest ? first : undefined;
  }

  /** The latest of the runs in memory that passes this test. */
  findRun(test: (run: Run) => boolean): Run | undefined {
    return [this.pinned, ...this.runs, this.latest].filter((run) => run !== null).findLast(test);
  }

  /** A switch's hint, only while the latest run is that of the current text. */
  hint = (name: string) => (this.isAnswered ? this.latest?.hints.get(name) : undefined);

  toggleSwitch(name: string): void {
    this.mattered.add(name);
    this.edit(withSwitchToggled(this.text, name));
  }

  edit(text: string, { isTyping = false } = {}): void {
    if (text === this.text) return;
    if (new Blob([text]).size > MAX_TEXT_BYTES) {
      return update({ note: say("large-text", { most: formatSize(MAX_TEXT_BYTES) }) });
    }
    const continues = isTyping && this.isTyping;
    if (!isTyping) this.notice = null;
    this.typedAt = isTyping ? performance.now() : -Infinity;
    if (!continues && this.text) this.undoStack.push(this.text);
    this.redoStack.length = 0;
    this.setText(text, isTyping ? TYPING_PAUSE_MS : 0);
  }

  undo = () => this.moveInHistory(this.undoStack, this.redoStack);
  redo = () => this.moveInHistory(this.redoStack, this.undoStack);

  /** Back to the shipped text, or to none. This can be undone while the page is open. */
  discard(): void {
    this.resetRuns();
    this.edit(this.shippedText);
  }

  /** Before the tab closes: if another tab has overwritten this text, store it under a free id. */
  storeIfOverwritten(): void {
    if (this.isChanged && loadStored(`story:${this.id}`) !== null) this.storeText();
  }

  attach(name: string, bytes: Uint8Array): void {
    this.files = new Map([...this.files, [name, bytes]]);
    this.setText(this.text, 0);
  }

  requestRun = () => {
    clearTimeout(this.timer);
    this.isRunRequested = true;
    update();
    void this.runText();
  };

  /** Links and stored texts outlive a release, and every run uses the newest law. */
  private async removeOlderEditions(): Promise<void> {
    const { text } = this;
    if (!MAY_NAME_EDITION.test(text)) return;
    const current = await python.call<CurrentText>("remove_older_editions", { text }, new Map()).catch(asNoResult);
    if (current instanceof NoResult || text !== this.text || current.text === text) return;
    this.setText(current.text, 0);
    this.newEdition = current.edition;
    update();
  }

  /** Run the current text. There is one run at a time; of the edits made meanwhile, only the last is run. */
  private async runText(): Promise<void> {
    await this.loading;
    clearTimeout(this.timer);
    if (this.work) {
      // When the run in progress ends, it goes on with the latest text.
      if (this.work === "starting") return;
      this.timer = window.setTimeout(python.stop, this.beganAt + PATIENCE_MS - performance.now());
      return;
    }
    if (this.isAnswered && !this.isRunRequested) return this.scheduleHints();
    // A text that has its answer is run again only to get all seeds of a comparison.
    const isAllSeeds = this.isAnswered;
    const seeds = isAllSeeds ? ALL_SEEDS : COMPARED_SEEDS;
    const { name, text, data, files, isRunRequested: isAsked } = this;
    const isCheck = this.isNeeds && !isAsked;
    this.work = "starting";
    this.failure = null;
    update();
    const reply = await python
      .call<Reply>(
        isCheck ? "check" : "play",
        isCheck ? { name, text } : this.request(text, seeds),
        files,
        (progress) => {
          if (this.work === "starting") this.beganAt = performance.now();
          this.work = progress;
          if (isAllSeeds && this.shouldStopSeeds) python.stop();
          update();
        },
      )
      .then((result) => this.locateProblems(result, text, files))
      .catch(asNoResult);
    this.work = null;
    clearTimeout(this.timer);
    if (text !== this.text || files !== this.files || isAsked !== this.isRunRequested) {
      update();
      return this.text ? this.runText() : undefined;
    }
    this.isRunRequested = false;
    if (reply instanceof NoResult) this.failure = reply;
    else if (reply.answer) {
      this.latest = this.cacheRun({ text, data, files, seeds, answer: reply.answer, hints: new Map() });
      if (isAllSeeds) this.keepReports(this.latest);
    } else if (reply.problems.length > 0) this.setProblems(addPaths(reply.problems, data ? text : ""));
    else if (!isCheck) this.failure = new NoResult("too-long");
    this.pinned ??= this.latest;
    update();
    this.scheduleHints();
  }

  /** Show the errors. Values that an edit in the form has left without effect go instead, as part of that edit. */
  private setProblems(problems: Problem[]): void {
    const isFormEdit = this.typedAt === -Infinity && this.undoStack.at(-1) === this.latest?.text;
    const wasUsed = ({ path }: Problem) => isSame(get(this.data, path), get(this.latest?.data, path));
    this.problems = problems;
    if (!isFormEdit || !problems.every((problem) => problem.isUnused && wasUsed(problem))) return;
    const paths = problems.map(({ path }) => path);
    const text = withoutValues(this.text, paths);
    if (text === this.text) return;
    this.setText(text, 0);
    update({ note: say("unused-removed", { what: formatList(paths.map(formatPathLabel)) }) });
  }

  /** All seeds take minutes, so they give way to an edit, and to the work for another page. */
  private get shouldStopSeeds(): boolean {
    return !this.isRunRequested || (screen.story !== this && python.hasWaitingCall);
  }

  private keepReports(run: Run): void {
    const reports = (run.reports = new Map<string, string>());
    for (const language of Object.keys(site.words)) {
      // After a failure, the report is made when it is opened.
      this.page(run, language).then((html) => reports.set(language, html), asNoResult);
    }
  }

  /** Schedule the hints that the latest run lacks, for as long as the story is on the screen and is not edited. */
  scheduleHints(): void {
    if (!this.isAnswered) return;
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => void this.runHints(), HINT_PAUSE_MS);
  }

  private async runHints(): Promise<void> {
    await this.loading;
    const run = this.latest;
    const name = run && listHintNames(run.answer).find((id) => !run.hints.has(id));
    if (!run || !name || !this.isAnswered || this.isHinting || this.work || screen.story !== this) return;
    this.isHinting = true;
    const request = { ...this.request(run.text), switch: name };
    const hint = await hintPython.call<Hint>("hint", request, run.files).catch(asNoResult);
    this.isHinting = false;
    if (!(hint instanceof NoResult)) this.recordHint(run, name, hint);
    if (run !== this.latest || !this.isAnswered) return this.scheduleHints();
    this.hintFailure = hint instanceof NoResult ? hint : null;
    update();
    if (!this.hintFailure) return this.runHints();
  }

  private recordHint(run: Run, name: string, hint: Hint): void {
    run.hints.set(name, hint);
    if (hint.differs && run === this.latest) this.mattered.add(name);
  }

  private async load(original: Run): Promise<void> {
    this.prebuilt = await loadPrebuiltRuns(this.name);
    original.answer.picture ??= this.prebuilt?.picture ?? null;
    for (const [name, hint] of Object.entries(this.prebuilt?.hints ?? {})) this.recordHint(original, name, hint);
    this.latest = this.findCachedRun() ?? this.latest;
    update(this.prebuilt ? {} : { note: say("not-served", { cause: `stories/${this.name}.js` }) });
  }

  /** The run of this text, if it is cached or was prebuilt. */
  private findCachedRun(): Run | undefined {
    const { text, data, original } = this;
    const cached = [original, this.pinned, ...this.runs].findLast((run) => this.matchesText(run));
    if (cached || !original || this.files !== original.files) return cached ?? undefined;
    const originallyOff = switchedOff(original.data);
    const nowOff = switchedOff(data);
    const name = [...originallyOff, ...nowOff].find((id) => originallyOff.includes(id) !== nowOff.includes(id)) ?? "";
    const answer = getOwn(this.prebuilt?.thrown ?? {}, name);
    const hint = original.hints.get(name);
    if (!answer || !hint || text !== withSwitchToggled(original.text, name)) return undefined;
    // Toggling the switch back gives the shipped answer.
    const { short = null, value = "" } = original.answer.questions[0] ?? {};
    const back: Hint = { ...hint, finding: "differs", short, value };
    return this.cacheRun({ text, data, files: this.files, answer, hints: new Map([[name, back]]) });
  }

  private cacheRun(run: Run): Run {
    this.runs = [...this.runs, run].slice(-MAX_CACHED_RUNS);
    return run;
  }

  private resetRuns(): void {
    this.runs = [];
    this.latest = this.pinned = this.original;
    this.mattered.clear();
    for (const [name, hint] of this.original?.hints ?? []) if (hint.differs) this.mattered.add(name);
  }

  /** The other questions whose answers differ from those of an earlier run. */
  differences(run: Run, earlier: Run): Promise<Differences> {
    return python.call("changed", { ...this.request(run.text), earlier: this.request(earlier.text).text }, run.files);
  }

  /** The files of the certificates that the story issues, or of one on this right. */
  certificates(run: Run, right: string): Promise<Certificates> {
    return python.call("certify", { name: this.name, text: run.text, right }, run.files);
  }

  /** The report of a run, as HTML. */
  async page(run: Run, language: string): Promise<string> {
    const kept = run.reports?.get(language);
    if (kept) return kept;
    return python.call<string>("page", { ...this.request(run.text, run.seeds), language }, run.files);
  }

  /** True for a run of this text, and of the files that it names. */
  private matchesText(run: Run | null): boolean {
    const isFileCurrent = ([name, bytes]: [string, Uint8Array]) =>
      run?.files.get(name) === bytes || !this.text.includes(name);
    return run?.text === this.text && [...this.files].every(isFileCurrent);
  }

  /** The lines of a problem must be those of the text that the user sees. */
  private async locateProblems(reply: Reply, text: string, files: Files): Promise<Reply> {
    if (reply.problems.length === 0 || this.request(text).text === text) return reply;
    const checked = await python.call<Reply>("check", { name: this.name, text }, files);
    return checked.problems.length > 0 ? checked : reply;
  }

  private request(written: string, seeds = COMPARED_SEEDS) {
    const { text } = deriveOwnScenario(written);
    return { name: this.name, text, seeds, wall_time_us: RUN_TIMEOUT_S * 1e6 };
  }

  private moveInHistory(from: string[], to: string[]): void {
    const text = from.pop();
    if (text === undefined) return;
    to.push(this.text);
    this.typedAt = -Infinity;
    this.setText(text, 0);
  }

  private setText(text: string, delayMs: number): void {
    this.text = text;
    this.data = parseValues(text);
    this.problems = [];
    this.newEdition = "";
    this.failure = this.hintFailure = null;
    this.isRunRequested = false;
    this.storeText();
    this.latest = this.findCachedRun() ?? this.latest;
    clearTimeout(this.timer);
    if (text) this.timer = window.setTimeout(() => void this.runText(), delayMs);
    update({ note: "" });
  }

  /** Store the text. If another tab has stored a different one meanwhile, leave that, and move to a free id. */
  private storeText(): void {
    const text = this.isChanged ? this.text : null;
    const found = loadStored(`story:${this.id}`);
    if (![null, this.storedText, text].includes(found)) {
      openStories.delete(this.id);
      this.id = findFreeId(this.name);
      openStories.set(this.id, this);
      this.notice = "other-tab";
    }
    this.isStored = store(`story:${this.id}`, text);
    this.storedText = loadStored(`story:${this.id}`);
  }
}

/** What an answer has hints for. The reforms and the listed changes come first: they are few, and always shown. */
export const listHintNames = ({ switches, law, listedChanges }: Answer) => [
  ...new Set([...law.reforms, ...listedChanges, ...switches]),
];

/** Stop waiting after a time, so that no run hangs on a file that the server never sends. */
const withTimeout = (loading: Promise<void>) =>
  Promise.race([loading, new Promise<void>((resolve) => setTimeout(resolve, PATIENCE_MS))]);

function addPaths(problems: SlotError[], text: string): Problem[] {
  const offsets = problems.map(({ line, column }) => (line > 0 ? toOffset(text, line, column) : -1));
  const paths = pathsAt(text, offsets);
  return problems.map((problem, i) => ({ ...problem, path: paths[i] ?? [] }));
}

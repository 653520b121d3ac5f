// The text of a scenario as this browser keeps it: its id, its copy in the storage, and the edits that can be undone.
import { MAX_TEXT_BYTES, formatSize } from "./limits";
import { update } from "./screen";
import { findCase, findShipped } from "./site";
import { store, loadStored, listStoredKeys } from "./storage";
import { say } from "./words";

/** Keystrokes without such a pause between them are undone together. */
const BURST_MS = 1500;

/** By id, the drafts that this tab has opened. */
export const openDrafts = new Map<string, Draft>();

/**
 * A draft is stored under its id: its name, or `name~2`, `name~3` for further versions. All versions run under the
 * same name, because the trace hash and a shipped story's files depend on it.
 */
export const nameOf = (id: string) => id.replace(/~\d+$/, "");

export const findShippedText = (name: string) => (findShipped(name) ?? findCase(name))?.text ?? "";

/** The user's text under this id; null if the id is free. */
export function findOwnText(id: string): string | null {
  const draft = openDrafts.get(id);
  return draft && !draft.isStored ? draft.text : loadStored(`story:${id}`);
}

export function findFreeId(name: string): string {
  let id = name;
  for (let number = 2; findOwnText(id) !== null; number++) id = `${name}~${number}`;
  return id;
}

export abstract class Draft {
  readonly name: string;
  /** Identifies the draft in the browser's history, because a conflict changes its id. */
  readonly token = Math.random();
  /** False if the storage is full or forbidden. */
  isStored = true;
  /** The key of the sentence that says why the draft has just got a free id, or another text. */
  notice: "other-version" | "other-tab" | "newest-text" | null = null;
  text = "";
  /** Only edits that were made in this tab, since it read the text. */
  readonly undoStack: string[] = [];
  readonly redoStack: string[] = [];

  /** What this tab last read or wrote under the id. Any other text there comes from another tab. */
  private storedText: string | null = null;
  private typedAt = -Infinity;

  protected constructor(public id: string) {
    this.name = nameOf(id);
  }

  /** The ids of the drafts that differ from what is shipped. */
  static changed = () =>
    [...new Set([...listStoredKeys("story:"), ...openDrafts.keys()])].filter((id) => findOwnText(id) !== null);

  static exists = (id: string) => Boolean(findOwnText(id) || findShippedText(nameOf(id)));

  get isTyping(): boolean {
    return performance.now() - this.typedAt < BURST_MS;
  }

  /** The text of the shipped question or worked case of this name; empty for the user's own story. */
  get shippedText(): string {
    return findShippedText(this.name);
  }

  get isChanged(): boolean {
    return this.text !== this.shippedText;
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
    this.setText(text);
  }

  undo = () => this.moveInHistory(this.undoStack, this.redoStack);
  redo = () => this.moveInHistory(this.redoStack, this.undoStack);

  /** Called after each change of the text. `isEdit` is false if the text came from the storage, a link or a file. */
  protected abstract onChange(isEdit: boolean): void;

  /** True if one edit, which was not typed as YAML, has made the current text of this one. */
  protected isOneFormEditFrom(text?: string): boolean {
    return this.typedAt === -Infinity && this.undoStack.at(-1) === text;
  }

  /** Take the text as any tab last left it. */
  protected readStoredText(): void {
    this.storedText = loadStored(`story:${this.id}`);
    this.openText(this.storedText ?? this.shippedText);
  }

  /** Take a text that was written elsewhere. That cannot be undone, or one Undo would remove many edits. */
  protected openText(text: string): void {
    if (text === this.text) return;
    this.undoStack.length = this.redoStack.length = 0;
    this.typedAt = -Infinity;
    this.setText(text, { isEdit: false });
  }

  protected setText(text: string, { isEdit = true } = {}): void {
    this.text = text;
    this.storeText();
    this.onChange(isEdit);
  }

  private moveInHistory(from: string[], to: string[]): void {
    const text = from.pop();
    if (text === undefined) return;
    to.push(this.text);
    this.typedAt = -Infinity;
    this.setText(text);
  }

  /** Store the text. If another tab has stored a different one meanwhile, leave that, and move to a free id. */
  private storeText(): void {
    const text = this.isChanged ? this.text : null;
    const found = loadStored(`story:${this.id}`);
    if (![null, this.storedText, text].includes(found)) {
      openDrafts.delete(this.id);
      this.id = findFreeId(this.name);
      openDrafts.set(this.id, this);
      this.notice = "other-tab";
    }
    this.isStored = store(`story:${this.id}`, text);
    this.storedText = loadStored(`story:${this.id}`);
  }
}

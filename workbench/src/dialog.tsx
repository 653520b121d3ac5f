// The one modal dialog, and the grid of choices that most dialogs show.
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

import type { Option } from "./options";
import { type Dialog, update } from "./screen";
import { say } from "./words";

export const openDialog = (title: string, Body: Dialog["Body"]) => update({ dialog: { title, Body } });

/** A handler that closes the dialog first, so that the focus is back where it was. */
export const closeDialogThen = (action?: () => void) => () => {
  document.querySelector("dialog")?.close();
  update({ dialog: null });
  action?.();
};

export function Modal({ title, Body }: Dialog) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} aria-labelledby="asked" onCancel={closeDialogThen()}>
      <h2 id="asked">{title}</h2>
      <Body />
      <footer>
        <button onClick={closeDialogThen()}>{say("close")}</button>
      </footer>
    </dialog>
  );
}

export function ChoiceButton({ name, about, onPick }: { name: string; about?: ComponentChildren; onPick: () => void }) {
  return (
    <button onClick={closeDialogThen(onPick)}>
      <b>{name}</b>
      {about && <small>{about}</small>}
    </button>
  );
}

/** Ask the user to pick one of the options. Undefined if the dialog is closed instead. */
export function askForChoice(title: string, options: Option[]): Promise<string | undefined> {
  return new Promise((resolve) => {
    let choice: string | undefined;
    openDialog(title, () => {
      // A button closes the dialog first, and only then sets the choice.
      useLayoutEffect(() => () => queueMicrotask(() => resolve(choice)), []);
      return (
        <div class="choices">
          {options.map(({ value, label }) => (
            <ChoiceButton key={value} name={label} onPick={() => (choice = value)} />
          ))}
        </div>
      );
    });
  });
}

/** A search field, its query, and a test of whether any of some texts contains the query. */
export function useSearch() {
  const [query, setQuery] = useState("");
  const field = (
    <input
      type="search"
      aria-label={say("search")}
      placeholder={say("search")}
      onInput={(event) => setQuery(event.currentTarget.value.trim().toLowerCase())}
    />
  );
  return {
    field,
    sought: query,
    finds: (...texts: (string | undefined)[]) => texts.some((text) => text?.toLowerCase().includes(query)),
  };
}

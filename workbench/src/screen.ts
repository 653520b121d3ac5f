// The page's state apart from the story itself. `update` changes it and renders the page again.
import type { ComponentChildren } from "preact";

import { site } from "./site";
import { loadStored } from "./storage";

export interface Dialog {
  title: string;
  Body: () => ComponentChildren;
}

const preferredLanguages = [loadStored("language"), ...navigator.languages.map((tag) => tag.split("-")[0])];

export type Tab = "story" | "page" | "yaml";

/** story.ts adds the open story. */
export interface Screen {
  language: string;
  /** The page that is shown while no story is open. */
  page: "front" | "start" | "certificate" | "harmonisation";
  /** The question chosen on the start page. The URL changes earlier, before the form gets the focus. */
  starter: string;
  tab: Tab;
  note: string;
  dialog: Dialog | null;
  draw: () => void;
}

export const screen: Screen = {
  language: preferredLanguages.find((code) => code && Object.hasOwn(site.words, code)) ?? "en",
  page: "front",
  starter: "",
  tab: "story",
  note: "",
  dialog: null,
  draw: () => {},
};

export function update(change: Partial<Screen> = {}): void {
  Object.assign(screen, change);
  screen.draw();
}

export const focus = (selector: string) => document.querySelector<HTMLElement>(selector)?.focus();

/** Show the story, its report or its text. The browser's Back button leads to the one before. */
export function showTab(tab: Tab): void {
  if (tab !== screen.tab) history.pushState({ ...history.state, tab }, "");
  update({ tab });
}

addEventListener("popstate", () => update({ tab: (history.state as { tab?: Tab } | null)?.tab ?? "story" }));

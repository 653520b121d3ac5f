// What the page shows apart from a story. `update` changes it and draws the page again.
import type { ComponentChildren } from "preact";

import { site } from "./site";
import { stored } from "./storage";

export interface Dialog {
  title: string;
  Body: () => ComponentChildren;
}

const wanted = [stored("language"), ...navigator.languages.map((tag) => tag.split("-")[0])];

const TABS = ["story", "page", "yaml"] as const;
export type Tab = (typeof TABS)[number];

/** story.ts adds the open story. */
export interface Screen {
  language: string;
  /** What is shown while no story is. */
  page: "front" | "start" | "certificate";
  /** The question chosen on the start page. The address has it earlier, before its form gets the focus. */
  starter: string;
  tab: Tab;
  note: string;
  dialog: Dialog | null;
  draw: () => void;
}

export const screen: Screen = {
  language: wanted.find((code) => code && Object.hasOwn(site.words, code)) ?? "en",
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
  if (tab !== screen.tab) history.pushState(tab, "");
  update({ tab });
}

addEventListener("popstate", ({ state }) => update({ tab: TABS.find((tab) => tab === state) ?? "story" }));

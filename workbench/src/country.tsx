// The input for an office: a combobox that finds countries as the user types, and says whose law is on file.
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";

import { getCountryName, findOffices } from "./offices";
import type { Option } from "./options";
import { normalise, hasAll, splitQuery } from "./search";
import { site } from "./site";
import { getOwn } from "./values";
import { localise, say } from "./words";

interface Props {
  label: string;
  /** The text in the field while the user is not typing. */
  shown: string;
  placeholder?: string;
  /** Offered before anything is typed. They need not be offices. */
  options: Option[];
  /** What happens to an office that is not among the options. */
  about?: string;
  onPick: (value: string) => void;
  /** The class of a slot that is changed or wrong. */
  mark?: string;
  /** Further attributes of the field. */
  control?: object;
}

/** The margin that the list keeps from the edge of the window. */
const EDGE_PX = 8;

export function OfficeSlot({ label, shown, placeholder = "…", options, about, onPick, control, mark = "" }: Props) {
  const [typed, setTyped] = useState<string | null>(null);
  const [isOpen, setOpen] = useState(false);
  const [highlighted, setHighlighted] = useState<number | null>(null);
  const list = useRef<HTMLSpanElement>(null);
  const field = useRef<HTMLInputElement>(null);
  const id = useId();
  const query = typed?.trim() ? typed : "";
  const matches = () => (query ? searchOptions(query, options) : options);
  const offered = isOpen ? matches() : [];
  const active = highlighted ?? (query ? 0 : offered.findIndex((option) => option.label === shown));
  const close = () => {
    setOpen(false);
    setTyped(null);
    setHighlighted(null);
  };
  const pick = (option: Option | undefined) => {
    if (!option) return;
    close();
    onPick(option.value);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = getOwn({ ArrowDown: 1, ArrowUp: -1 }, event.key);
    // While Chinese is being composed, these keys choose characters.
    if (event.isComposing) return;
    if (event.key === "Tab" && (typed || highlighted !== null)) return pick(offered[active]);
    if (step && isOpen) setHighlighted(Math.max(0, Math.min(offered.length - 1, active + step)));
    else if (step) setOpen(true);
    else if (isOpen && event.key === "Enter") pick(offered[active]);
    else if (isOpen && event.key === "Escape") close();
    else return;
    event.preventDefault();
  };
  // The name stays selected until something is typed, so that typing replaces it.
  useLayoutEffect(() => {
    if (typed === null && field.current === document.activeElement) field.current?.select();
  }, [shown, typed]);
  useLayoutEffect(() => {
    const menu = list.current;
    if (!menu) return;
    menu.style.left = "";
    const overflowPx = menu.getBoundingClientRect().right + EDGE_PX - document.documentElement.clientWidth;
    menu.style.left = `${-Math.max(0, overflowPx)}px`;
    menu.querySelector("[aria-selected=true]")?.scrollIntoView({ block: "nearest" });
  });
  return (
    <span class="office">
      <span class={`slot dropdown ${mark}`}>
        <span aria-hidden="true" class={shown ? "" : "none"}>
          {(typed ?? shown) || placeholder}
        </span>
        <input
          {...control}
          ref={field}
          role="combobox"
          size={1}
          autocomplete="off"
          spellcheck={false}
          aria-label={label}
          aria-autocomplete="list"
          aria-expanded={offered.length > 0}
          aria-controls={offered.length > 0 ? id : undefined}
          aria-activedescendant={offered[active] && `${id}-${active}`}
          placeholder={placeholder}
          value={typed ?? shown}
          onFocus={(event) => event.currentTarget.select()}
          onMouseDown={(event) => {
            setOpen(true);
            if (typed !== null) return;
            event.preventDefault();
            event.currentTarget.focus();
            event.currentTarget.select();
          }}
          onInput={(event) => {
            setTyped(event.currentTarget.value);
            setHighlighted(null);
            setOpen(true);
          }}
          onKeyDown={onKeyDown}
          onBlur={close}
        />
      </span>
      {isOpen && (
        <span ref={list} class="offices" onMouseDown={(event) => event.preventDefault()}>
          {offered.length > 0 && (
            <span id={id} role="listbox" aria-label={label} tabIndex={-1}>
              {offered.map((option, i) => (
                <span
                  key={option.value}
                  id={`${id}-${i}`}
                  role="option"
                  aria-selected={i === active}
                  data-label={option.label}
                  onClick={() => pick(option)}
                >
                  <OfficeOption {...option} />
                </span>
              ))}
            </span>
          )}
          <small role="status">
            {typed && offered.length === 0 ? say("no-country") : (about ?? say("type-country"))}
          </small>
        </span>
      )}
    </span>
  );
}

export const officeOption = (value: string): Option => ({
  value,
  label: localise(getOwn(site.offices, value)?.name ?? { en: value }),
});

/** The options whose own label matches, such as invented offices, and then the real offices that match. */
function searchOptions(query: string, options: Option[]): Option[] {
  const fits = ({ value, label }: Option) =>
    !getOwn(site.offices, value) && hasAll(normalise(label), splitQuery(query));
  return [...options.filter(fits), ...findOffices(query).map(officeOption)];
}

function OfficeOption({ value, label }: Option) {
  const country = getCountryName(value);
  return (
    <>
      <span>
        <b>{country || label}</b> {country && country !== label && label}
      </span>
      <LawOnFile code={value} />
    </>
  );
}

export function LawOnFile({ code }: { code: string }) {
  const office = getOwn(site.offices, code);
  return (
    office && (
      <small class={office.hasLaw ? "law" : "law unknown"}>{say(office.hasLaw ? "law-on-file" : "law-unknown")}</small>
    )
  );
}

// The input fields ("slots") inside a sentence, rendered from the format's schema. No step or fault is named here.
import { type ComponentChildren, Fragment } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

import { withOffice, writeSlot } from "./changes";
import { OfficeSlot } from "./country";
import {
  chooseInitialValue,
  findNewPartyId,
  findWrittenForm,
  isPartySlot,
  needsMember,
  type Option,
  listOptions,
} from "./options";
import { parseQuantity, formatQuantity } from "./quantities";
import { focus } from "./screen";
import { type Key, type Shape, site } from "./site";
import type { Story } from "./story";
import {
  asList,
  asMapping,
  entries,
  get,
  getEntryId,
  isSame,
  listScalars,
  getOwn,
  type Path,
  isPathWithin,
} from "./values";
import { keyLabel, lookUp, notation, say } from "./words";

interface SlotTarget {
  story: Story;
  path: Path;
  label: string;
  /** The value can be removed. */
  isOptional?: boolean;
  /** The placeholder while the value is empty. */
  empty?: string;
  /** Where a new value goes, if not to `path`. */
  onWrite?: (value: string | undefined) => void;
}

interface SlotProps extends SlotTarget {
  of: Pick<Key, "key" | "verbs" | "shape"> & { required?: boolean };
}

/** The kinds of value that are shown, and may be typed, in the language of the page. */
const QUANTITIES = [
  "duration",
  "duration-or-term",
  "time-or-date",
  "legal-term",
  "voting-period",
  "day-or-term",
  "date",
  "rate",
  "slowing",
];
const LEAVE_OUT = "\0";

const splitList = (text: string) => text.split(/\s*[,，、]\s*/).filter(Boolean);

export const slotId = (path: Path) => `slot-${path.map((key) => String(key).replace(/\W/g, "_")).join("-")}`;

export function Slot(given: SlotProps) {
  const { story, path, of, label } = given;
  const value = get(story.data, path);
  // A required key that nobody misses has only one possible value, such as the office of the right's filing.
  const isImplied = of.required && value === undefined && story.problems.length === 0;
  const props = isImplied ? { empty: say("by-default"), ...given } : given;
  const shape = findWrittenForm(of.shape, value);
  const options = listOptions(story, shape, of.verbs);
  if (options) {
    const list = of.shape.is === "either" ? of.shape.forms.find((form) => form.is === "list") : undefined;
    const canGrow = list && listOptions(story, list.of)?.some((option) => option.value === value);
    const newParty = isPartySlot(shape) ? [{ value: findNewPartyId(story), label: say("new-party") }] : [];
    return (
      <>
        <Dropdown {...props} options={[...options, ...newParty]} isMember={needsMember(shape)} />
        {canGrow && <AddItemButton {...props} item={list.of} />}
      </>
    );
  }
  if (shape.is === "group") return <Details story={story} path={path} keys={shape.keys} owner={of.key} />;
  if (shape.is === "choice") {
    return (
      <span class="entry">
        <Details story={story} path={path} keys={[...shape.words, ...shape.keys]} shown={["id", "label", "why"]} />
      </span>
    );
  }
  if (shape.is === "keyed") return <Pairs {...props} name={shape.key} item={shape.of} />;
  if (shape.is === "scalar") return <TypedSlot {...props} example={shape.example} kind={shape.kind} />;
  if (shape.is !== "list") return <TypedSlot {...props} />;
  if (shape.of.is === "scalar" && !listOptions(story, shape.of))
    return <TypedSlot {...props} kind={shape.of.kind} isList />;
  const items = asList(value);
  // Without parentheses, the groups of a partition would read as one list: "A, B and C".
  const isGroup = (item: unknown) => Array.isArray(item) && item.length > 1;
  return (
    <>
      {isImplied && props.empty}
      {items.map((item, i) => (
        <Fragment key={i}>
          {i > 0 &&
            shape.of.is !== "choice" &&
            (shape.of.is === "list" ? lookUp("language", "and") : lookUp("language", "comma"))}
          {isGroup(item) && "("}
          <Slot
            story={story}
            path={[...path, i]}
            of={{ ...of, shape: shape.of }}
            label={`${label} ${i + 1}`}
            isOptional={items.length > 1}
          />
          {isGroup(item) && ")"}
        </Fragment>
      ))}
      {shape.of.is !== "list" && <AddItemButton {...props} item={shape.of} />}
    </>
  );
}

/** The keys of a group that are written or required, each after its label. The keys in `shown` appear elsewhere. */
export function Details(props: { story: Story; path: Path; keys: Key[]; owner?: string; shown?: string[] }) {
  const { story, path, keys, owner, shown = [] } = props;
  const isWritten = (key: Key) => get(story.data, [...path, key.key]) !== undefined;
  return keys
    .filter((key) => !shown.includes(key.key) && (key.required || isWritten(key)))
    .map((key) => (
      <Fragment key={key.key}>
        {" "}
        <span class="detail">
          {keyLabel(key.key, owner)}{" "}
          <Slot
            story={story}
            path={[...path, key.key]}
            of={key}
            label={keyLabel(key.key, owner)}
            isOptional={!key.required}
          />
        </span>
      </Fragment>
    ));
}

/** If `isMember` is defined, the slot names an office and can search for any. If it is true, that office joins. */
function Dropdown(props: SlotTarget & { options: Option[]; isMember?: boolean }) {
  const { story, path, label, isOptional, empty, isMember, onWrite } = props;
  const state = getSlotState(story, path);
  const value = listScalars(get(story.data, path)).join(", ");
  const options = isOptional ? [...props.options, { value: LEAVE_OUT, label: say("leave-out") }] : props.options;
  const onPick = (picked: string) => {
    const written = picked === LEAVE_OUT ? undefined : picked;
    if (onWrite) onWrite(written);
    else
      writeSlot(
        story,
        path,
        written,
        isMember && getOwn(site.offices, picked) ? withOffice(story, picked) : story.text,
      );
  };
  if (isMember === undefined) return <Select {...state} {...{ label, value, empty, options, onPick }} />;
  const text = options.find((option) => option.value === value)?.label ?? value;
  const about = isMember ? say("office-joins") : undefined;
  return <OfficeSlot {...state} {...{ label, shown: text, options, about, onPick }} placeholder={empty} />;
}

type Control = Partial<ReturnType<typeof getSlotState>> & { label: string; value: string; empty?: string };

/** An invisible native drop-down covers its label, so that the slot is exactly as wide as its word, or as `shown`. */
export function Select(props: Control & { options: Option[]; shown?: string; onPick: (value: string) => void }) {
  const { mark = "", control, label, value, empty, options, onPick } = props;
  const chosen = options.find((option) => option.value === value);
  const text = props.shown ?? chosen?.label ?? (value || empty || "…");
  return (
    <span class={`slot dropdown ${mark}`}>
      <span aria-hidden="true">{text}</span>
      <select {...control} aria-label={label} value={value} onChange={(event) => onPick(event.currentTarget.value)}>
        {!chosen && (
          <option value={value} hidden>
            {text}
          </option>
        )}
        {options.map((option) => (
          <option key={option.value} value={option.value}>
            {option.label}
          </option>
        ))}
      </select>
    </span>
  );
}

/** A slot whose value is typed. `shown` converts the value for display. */
export function TypedSlot(
  props: SlotTarget & { example?: string; kind?: string; isList?: boolean; shown?: (value: string) => string },
) {
  const { story, path, label, isOptional, example = "", kind = "", isList, empty, onWrite } = props;
  const isQuantity = QUANTITIES.includes(kind);
  const { shown: format = (value) => (isQuantity ? formatQuantity(value, notation()) : value) } = props;
  const parse = (text: string) => (isQuantity ? parseQuantity(text, notation()) : text);
  const commit = (text: string) => {
    const value = !text && isOptional ? undefined : parse(text);
    // A list in place of one value compares its items, and stays a list while it has several.
    const isComparison = !isList && Array.isArray(get(story.data, path)) && splitList(text).length > 1;
    if (onWrite) onWrite(value);
    else if (isComparison) writeSlot(story, path, splitList(text).map(parse));
    else writeSlot(story, path, isList && value !== undefined ? splitList(value) : value);
  };
  return (
    <Field
      {...getSlotState(story, path)}
      label={label}
      value={listScalars(get(story.data, path)).map(format).join(", ")}
      empty={empty && format(empty)}
      example={format(example)}
      onDone={commit}
    />
  );
}

/** A text field as wide as its text, which commits on blur or Enter. Until it has the focus, it shows `brief`. */
export function Field(props: Control & { example?: string; brief?: string; onDone: (text: string) => void }) {
  const { mark = "", control, label, value, empty = "…", example, brief, onDone } = props;
  const [typed, setTyped] = useState<string | null>(null);
  useLayoutEffect(() => setTyped(null), [value]);
  const commit = (text: string) => {
    setTyped(null);
    if (text !== value) onDone(text);
  };
  return (
    <span class={`slot typed ${mark}`} data-text={(typed ?? value) || empty} data-brief={brief}>
      <input
        {...control}
        size={1}
        aria-label={label}
        title={example || undefined}
        placeholder={empty}
        value={typed ?? value}
        onInput={(event) => setTyped(event.currentTarget.value)}
        onChange={(event) => commit(event.currentTarget.value.trim())}
      />
    </span>
  );
}

/** Render a template of the language files, replacing each `{name}` by what `fill` returns. */
export function fillTemplate(template: string, fill: (name: string) => ComponentChildren): ComponentChildren {
  return template.split(/\{(.*?)\}/).map((part, i) => (i % 2 ? <Fragment key={part}>{fill(part)}</Fragment> : part));
}

/** Adds the next free choice to a list, or makes a list of a single value. In a list of lists, none is used twice. */
function AddItemButton({ story, path, of, label, item }: SlotProps & { item: Shape }) {
  const value = get(story.data, path);
  const items = typeof value === "string" ? [value] : asList(value);
  const taken = listScalars(typeof path.at(-1) === "number" ? get(story.data, path.slice(0, -1)) : value);
  const next = chooseInitialValue(story, { ...of, shape: item }, taken);
  const add = () => {
    if (Array.isArray(value)) writeSlot(story, [...path, items.length], next);
    else writeSlot(story, path, [...items, next]);
    focus(`#${slotId([...path, items.length])}`);
  };
  return next === "" ? null : <PlusButton label={label} onClick={add} />;
}

const PlusButton = ({ label, onClick }: { label: string; onClick: () => void }) => (
  <button class="plus" aria-label={say("add-to", { what: label })} onClick={onClick}>
    +
  </button>
);

/** A value for each of some offices or words, such as ballots. */
function Pairs({ story, path, of, label, name, item }: SlotProps & { name: Shape; item: Shape }) {
  const written = Object.keys(asMapping(get(story.data, path)));
  const names = listOptions(story, name) ?? [];
  const next = names.find((option) => !written.includes(option.value));
  const inner = { ...of, shape: item };
  return (
    <>
      {written.map((key) => {
        const keyName = names.find((option) => option.value === key)?.label ?? key;
        return (
          <span key={key} class="detail">
            {keyName} <Slot story={story} path={[...path, key]} of={inner} label={keyName} isOptional />
          </span>
        );
      })}
      {next && (
        <PlusButton
          label={label}
          onClick={() => writeSlot(story, [...path, next.value], chooseInitialValue(story, inner))}
        />
      )}
    </>
  );
}

/** The class and attributes of a slot: whether it has an error, or differs from the pinned run. */
export function getSlotState(story: Story, path: Path) {
  const value = get(story.data, path);
  const isReportedMissing = (problemPath: Path, keys: string[]) =>
    value === undefined && isPathWithin(path.slice(0, 2), problemPath) && keys.includes(String(path.at(-1)));
  const problemIndex = story.problems.findIndex(
    (candidate) => isPathWithin(path, candidate.path) || isReportedMissing(candidate.path, candidate.keys),
  );
  const id = slotId(path);
  if (problemIndex >= 0) {
    return { mark: "wrong", control: { id, "aria-invalid": true, "aria-describedby": `problem-${problemIndex}` } };
  }
  const before = story.pinned?.data;
  const [list, i, ...inside] = path;
  const findPinnedPath = (name: string, index: number) => {
    const row = getEntryId(name, asMapping(get(story.data, [name, index])), index);
    return [name, entries(before ?? null, name).findIndex((entry, j) => getEntryId(name, entry, j) === row), ...inside];
  };
  const isInEvent = (list === "steps" || list === "faults") && typeof i === "number";
  const pinnedValue = get(before, isInEvent ? findPinnedPath(list, i) : path);
  const isChanged = before && value !== undefined && !isSame(pinnedValue, value);
  return { mark: isChanged ? "changed" : "", control: { id } };
}

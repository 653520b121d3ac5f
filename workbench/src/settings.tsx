// The settings of a story as sentences: which offices share the register, how, and what differs from the defaults.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";

import {
  addInventedOffice,
  addParty,
  addRecordalTime,
  isOfficeSetting,
  type AddableKey,
  listAddableKeys,
  keyAt,
  toggleOffice,
  writeSlot,
} from "./changes";
import { LawOnFile } from "./country";
import { openDialog, closeDialogThen, ChoiceButton, useSearch } from "./dialog";
import { hasSlots, type Line, modelKey, modelPath, MODEL_KEYS, settingKeys } from "./lines";
import { chooseInitialValue, officeName, listOffices } from "./options";
import { withoutInvented } from "./prose";
import { getCountryName, findOffices } from "./offices";
import { RowProblems } from "./problems";
import { DetailMenu, MoreButton } from "./rows";
import { screen } from "./screen";
import { type Key, site } from "./site";
import { Details, fillTemplate, Slot, TypedSlot } from "./slots";
import { listComparedPaths } from "./spelling";
import type { Story } from "./story";
import { WithHint, offClass, Switch } from "./switch";
import { parseValues, switchedOff, withoutValues } from "./text";
import { asList, asMapping, asText, get, isSame, getOwn, type Path } from "./values";
import { keyLabel, langOf, formatList, formatPathLabel, localise, lookUp, optionLabel, say } from "./words";

/** More offices are only counted. */
const MAX_NAMED_OFFICES = 3;
/** "+ Setting" offers no timers, costs or network details. A file that has one still shows it, and YAML adds one. */
const YAML_ONLY_SETTINGS = ["network", "costs"];
const OFFERED_CONSENSUS_KEYS = ["validators", "first_leader", "voting_power"];

const isOffered = ([group, key]: Path) =>
  group === "consensus" ? OFFERED_CONSENSUS_KEYS.includes(String(key)) : !YAML_ONLY_SETTINGS.includes(String(group));

const isInOfficeSlot = (path: Path) => isOfficeSetting(path) && site.officeKeys.some(({ key }) => key === path[2]);

/** The first sentence: the offices, and the models of their one ledger. */
export function Consortium({ story }: { story: Story }) {
  const { data } = story;
  const models = data?.ledgers ? [] : MODEL_KEYS;
  const slot = (name: string) => {
    const path = modelPath(data, name);
    const key = keyAt(data, path);
    if (name === "offices" || !key) return <Offices story={story} />;
    // A model that is switched off, or compared, is not the one that is written.
    if (listComparedPaths(data).some((axis) => axis === name || axis === `${name}.${modelKey(name)}`))
      return say("compared");
    if (switchedOff(data).some((off) => off === name || off === path.join("."))) return optionLabel(key.default);
    return <Slot story={story} path={path} of={key} label={keyLabel(name)} empty={optionLabel(key.default)} />;
  };
  return (
    <li class="consortium">
      <p class="sentence">
        {fillTemplate(lookUp("sentences", data?.ledgers ? "setting.ledgers" : "setting") ?? "", slot)}
      </p>
      {[["offices"], ...models.map((name) => modelPath(data, name))].map((path) => (
        <RowProblems key={path[0]} story={story} path={path} hasOwnRow={isInOfficeSlot} />
      ))}
    </li>
  );
}

function Offices({ story }: { story: Story }) {
  if (typeof get(story.data, ["offices"]) === "string") {
    return fillTemplate(lookUp("page", "office-count") ?? "", () => (
      <TypedSlot story={story} path={["offices"]} label={say("offices")} />
    ));
  }
  const codes = listOffices(story.data);
  const names = codes.map((code) => officeName(story.data, code));
  const Ticks = () => (
    <OfficeCheckboxes story={story} ticked={listOffices(story.data)} onTick={(code) => toggleOffice(story, code)}>
      <InventOfficeButton story={story} />
    </OfficeCheckboxes>
  );
  const isChanged = story.pinned && !isSame(codes, listOffices(story.pinned.data));
  return (
    <button
      id="offices"
      class={isChanged ? "slot changed" : "slot"}
      title={formatList(names)}
      onClick={() => openDialog(say("pick-offices"), Ticks)}
    >
      {codes.length > MAX_NAMED_OFFICES || codes.length === 0
        ? say("office-count", { count: codes.length })
        : formatList(names)}
    </button>
  );
}

/** One setting, with a switch if it differs from its default. Without slots, it has the sentence of the run. */
export function SettingRow({ story, line }: { story: Story; line: Line }) {
  const { path, row, value } = line;
  const key = hasSlots(story.data, path) ? keyAt(story.data, path) : undefined;
  const office = isOfficeSetting(path) ? officeName(story.data, String(path[1])) : "";
  const ownLabel = office ? formatOfficeSettingLabel(office, String(path[2])) : formatPathLabel(path);
  const label = key || !row ? ownLabel : localise(row.name);
  const inner = key?.shape.is === "group" ? key.shape.keys : [];
  const entryTemplate = lookUp("sentences", `setting.${path[0]}.*`) ?? "";
  const templateKeys = [...entryTemplate.matchAll(/\{(\w+)/g)].map(([, name = ""]) => name);
  const usesEntryTemplate = templateKeys.length > 0 && inner.length > 0;
  const phrase = lookUp("settings", path.join("-")) ?? lookUp("settings", "other") ?? "";
  const endsInValue = phrase.endsWith("}") && phrase.includes(":");
  const phraseAsSentence =
    phrase.replace(/^./, (letter) => letter.toUpperCase()) + (endsInValue ? "" : say("full-stop"));
  const templatePath = office ? [path[0], path[2]] : path;
  const template =
    lookUp("sentences", `setting.${templatePath.join(".")}`) ?? (usesEntryTemplate ? entryTemplate : phraseAsSentence);
  const details = key ? listAddableKeys(story, key.shape, path, key.default) : [];
  const slot = (name: string) => {
    if (name === "label") return label;
    if (name === "name") return path.at(-1);
    if (name === "office" && office) return office;
    const slotPath = name && name !== "value" ? [...path, ...name.split(".")] : path;
    const key = keyAt(story.data, slotPath);
    if (!key) return null;
    const isWord = key.shape.is !== "scalar";
    const literalDefault = /^\d/.test(key.default) ? key.default : say("by-default");
    const byDefault = isWord ? optionLabel(key.default || findDefaultInGroup(story, slotPath)) : literalDefault;
    return (
      <Slot
        story={story}
        path={slotPath}
        of={key}
        label={slotPath === path ? label : keyLabel(key.key)}
        empty={byDefault}
        isOptional={!isWord && !key.required}
      />
    );
  };
  const remove = closeDialogThen(() => story.edit(withoutValues(story.text, [path])));
  const isRemovable = key && value !== undefined && !key.required;
  const Tools = () => (
    <>
      {isRemovable && <button onClick={remove}>✕ {say("remove")}</button>}
      <DetailMenu details={details} />
    </>
  );
  return (
    <li class={`setting ${offClass(story, line)}`} onFocusIn={() => story.mattered.add(line.id)}>
      <div role="group" aria-label={label}>
        <WithHint story={story} line={line}>
          <p class="sentence">
            {key ? fillTemplate(template, slot) : row && localise(row.said)}
            {usesEntryTemplate && (
              <Details story={story} path={path} keys={inner} owner={String(path[0])} shown={["id", ...templateKeys]} />
            )}
          </p>
        </WithHint>
      </div>
      {(isRemovable || details.length > 0) && <MoreButton on={label} Body={Tools} />}
      {row && story.latest?.answer.switches.includes(line.id) && <Switch story={story} line={line} called={label} />}
      {key && <RowProblems story={story} path={path} details={details} />}
    </li>
  );
}

/** The value of a key in the default of its group, such as `{kind: trade-mark}`. Empty if that has none. */
function findDefaultInGroup({ data }: Story, path: Path): string {
  const groupDefault = keyAt(data, path.slice(0, -1))?.default ?? "";
  return asText(get(parseValues(groupDefault), path.slice(-1)));
}

/** Such as "Processing time: JPO". */
const formatOfficeSettingLabel = (office: string, key: string) => say("inside", { label: keyLabel(key), name: office });

/** A choice for each office that has no processing time yet. */
function listRecordalTimeChoices(story: Story) {
  const key = "recordal_time";
  const about = site.officeKeys.find((officeKey) => officeKey.key === key)?.meaning[screen.language];
  return listOffices(story.data)
    .filter((code) => get(story.data, ["offices", code, key]) === undefined)
    .map((code) => ({
      name: formatOfficeSettingLabel(officeName(story.data, code), key),
      about,
      onPick: () => addRecordalTime(story, code),
    }));
}

/** The menu of the settings that can be added to the text, each under the key that it belongs to. */
export function SettingMenu({ story }: { story: Story }) {
  const { field, finds } = useSearch();
  const offered = (key: Key): [Path, AddableKey][] => {
    const { shape } = key;
    const value = get(story.data, [key.key]);
    if (story.data?.ledgers && MODEL_KEYS.includes(key.key)) return [];
    // A group with a required key begins with that key.
    const isNew =
      value === undefined &&
      (shape.is === "group" ? shape.keys.some(({ required }) => required) : shape.is === "scalar");
    const details = isNew ? [] : listAddableKeys(story, shape, [key.key], shape.is === "either" ? key.default : {});
    if (details.length > 0) return details.map((detail) => [[key.key, detail.key.key], detail]);
    const path = shape.is === "list" ? [key.key, asList(value).length] : [key.key];
    const add = () =>
      writeSlot(story, path, chooseInitialValue(story, shape.is === "list" ? { ...key, shape: shape.of } : key));
    return shape.is === "list" || isNew ? [[[key.key], { key, add }]] : [];
  };
  return (
    <>
      {field}
      <div class="choices">
        {settingKeys()
          .flatMap(offered)
          .filter(([path]) => isOffered(path))
          .map(([path, { key, add }]) => ({
            name: formatPathLabel(path),
            about: key.meaning[screen.language],
            onPick: add,
          }))
          .concat(listRecordalTimeChoices(story))
          .filter(({ name, about }) => finds(name, about))
          .map((pick) => (
            <ChoiceButton key={pick.name} {...pick} />
          ))}
      </div>
    </>
  );
}

export function OfficeCheckboxes(props: {
  story: Story;
  ticked: string[];
  onTick: (code: string) => void;
  children?: ComponentChildren;
}) {
  const { story, ticked, onTick, children } = props;
  const { field, sought: query, finds } = useSearch();
  // Those that were ticked at the start come first, and no row moves while the dialog is open.
  const [initiallyTicked] = useState(ticked);
  const all = [
    ...new Set([
      ...initiallyTicked,
      ...ticked.filter((code) => !getOwn(site.offices, code)),
      ...Object.keys(site.offices),
    ]),
  ];
  const invented = all.filter((code) => !getOwn(site.offices, code) && finds(code, officeName(story.data, code)));
  return (
    <>
      {field}
      {children}
      <div class="ticks">
        {(query ? [...invented, ...findOffices(query)] : all).map((code) => {
          const name = officeName(story.data, code);
          return (
            <label key={code}>
              <input type="checkbox" checked={ticked.includes(code)} onChange={() => onTick(code)} />
              <code>{code}</code>
              <span>
                <b>{name}</b>
                {getCountryName(code) !== name && <small>{getCountryName(code)}</small>}
                <LawOnFile code={code} />
              </span>
            </label>
          );
        })}
      </div>
    </>
  );
}

function InventOfficeButton({ story }: { story: Story }) {
  const freeCode = site.inventedCodes.find((code) => !listOffices(story.data).includes(code));
  return (
    freeCode && (
      <button class="quiet" onClick={() => addInventedOffice(story, freeCode)}>
        {say("add-invented")}
      </button>
    )
  );
}

export function Parties({ story }: { story: Story }) {
  return (
    <div class="row setting">
      <span>{say("parties")}</span>
      <p class="sentence parties">
        {Object.keys(asMapping(get(story.data, ["parties"]))).map((id, i) => (
          <TypedSlot
            key={i}
            story={story}
            path={["parties", id, "name"]}
            label={say("party-number", { number: i + 1 })}
            shown={withoutInvented}
          />
        ))}
        <button class="link" onClick={() => addParty(story)}>
          {say("add-party")}
        </button>
      </p>
      <RowProblems story={story} path={["parties"]} />
    </div>
  );
}

/** One key with its label, its slots, and a menu of the details that it can have. */
export function Setting(props: {
  story: Story;
  of: Key;
  path: Path;
  label: string;
  isRemovable?: boolean;
  children?: ComponentChildren;
}) {
  const { story, of, path, label, isRemovable, children } = props;
  const details = listAddableKeys(story, of.shape, path, of.default);
  const Tools = () => (
    <>
      {isRemovable && (
        <button onClick={closeDialogThen(() => writeSlot(story, path, undefined))}>✕ {say("remove")}</button>
      )}
      <DetailMenu details={details} />
    </>
  );
  const isWord = of.shape.is !== "scalar";
  return (
    <div class="row setting">
      <span>{label}</span>
      <div role="group" aria-label={label}>
        <p class="sentence">
          <Slot
            story={story}
            path={path}
            of={of}
            label={label}
            empty={(isWord ? optionLabel(of.default) : (lookUp("options", of.default) ?? of.default)) || undefined}
            isOptional={!isWord && !of.required}
          />
        </p>
        {children}
      </div>
      {(details.length > 0 || isRemovable) && <MoreButton on={label} Body={Tools} />}
      <RowProblems story={story} path={path} details={details} />
    </div>
  );
}

export function Holdings({ story }: { story: Story }) {
  const holdings = site.scenario.find(({ key }) => key === "holdings");
  if (holdings?.shape.is !== "keyed") return null;
  const source = { ...holdings, default: "", shape: holdings.shape.of };
  return (
    <>
      {Object.keys(asMapping(get(story.data, ["holdings"]))).map((code) => (
        <Setting
          key={code}
          story={story}
          of={source}
          path={["holdings", code]}
          label={say("holdings", { office: officeName(story.data, code) })}
          isRemovable
        >
          <ImportSummary story={story} office={code} />
        </Setting>
      ))}
    </>
  );
}

function ImportSummary({ story, office }: { story: Story; office: string }) {
  const read = story.latest?.answer.registers.find((register) => register.office === office);
  if (!read) return null;
  const { taken, refused, remarks } = read;
  return (
    <div class={refused > 0 ? "outcome doubt" : "outcome"}>
      <p>
        {refused > 0 ? "!" : "✓"} {say("records-read", { taken, total: taken + refused })}
      </p>
      <ul>
        {remarks.map((remark, i) => (
          <li key={i} lang={langOf(remark)}>
            {localise(remark)}
          </li>
        ))}
      </ul>
    </div>
  );
}

// The story's first question as a sentence with editable slots. A kind without a template shows the run's wording.
import { replaceOffice, withOffice, withProseUpdated, withReferences } from "./changes";
import { OfficeSlot } from "./country";
import { ChoiceButton } from "./dialog";
import { withRightNamed } from "./holdings";
import { findRow } from "./lines";
import { fitPreposition } from "./offices";
import { chooseInitialValue, replaceIdsByNames, needsMember, officeName, listOptions, findVerb } from "./options";
import { parseQuantity, formatQuantity } from "./quantities";
import { MoreButton } from "./rows";
import { screen } from "./screen";
import { type Key, site } from "./site";
import { Field, fillTemplate, Select } from "./slots";
import type { Story } from "./story";
import { put } from "./text";
import { asMapping, asText, entries, get, getEntryId, isMapping, isSame, getOwn, type Path } from "./values";
import { keyLabel, localise, lookUp, notation, say } from "./words";

interface EditableQuestion {
  kind: Key;
  slots: Record<string, string>;
}

/** The acts that have a legal effect to ask about. */
const VERBS_WITH_LEGAL_EFFECT = ["assign", "license", "pledge", "extend"];

export function QuestionHeading({ story }: { story: Story }) {
  const answered = findAnswered(story);
  const question = story.isNeeds ? undefined : findQuestion(story);
  if (!question)
    return (
      answered && (
        <div class="ask">
          <h2>{localise(answered.question)}</h2>
        </div>
      )
    );
  const menu = <MoreButton on={say("the-question")} Body={() => <QuestionKindMenu story={story} />} />;
  if (story.latest?.answer.isQuestionGuessed && !story.data?.ask)
    return (
      <div class="ask">
        <h2>{say("run-shows")}</h2>
        {menu}
      </div>
    );
  const sentence = answered ? localise(answered.question) : localise(question.kind.meaning);
  const template = findTemplate(story, question);
  const subject = listSlots(question.kind).find(({ key }) => question.slots[key]);
  const canPick = subject && listOptions(story, subject.shape);
  return (
    <div class="ask">
      <h2>
        {template ? (
          fillTemplate(template, (name) => <QuestionSlot story={story} written={question} name={name} />)
        ) : canPick ? (
          <QuestionSlot story={story} written={question} name={subject.key} shown={sentence} />
        ) : (
          sentence
        )}
      </h2>
      {menu}
    </div>
  );
}

function listQuestionKinds(): Key[] {
  const shape = site.scenario.find(({ key }) => key === "ask")?.shape;
  return (shape?.is === "either" ? shape.forms : []).flatMap((form) => (form.is === "choice" ? form.words : []));
}

const listSlots = ({ shape }: Key) =>
  (shape.is === "either" ? shape.forms : [shape]).flatMap((form) => (form.is === "group" ? form.keys : []));

const getQuestionPath = ({ data }: Story): Path => (Array.isArray(data?.ask) ? ["ask", 0] : ["ask"]);

/** The first question of the run that is shown, unless the text now asks another. */
const findAnswered = ({ data, shownRun }: Story) =>
  isSame(data?.ask, shownRun?.data?.ask) ? shownRun?.answer.questions[0] : undefined;

/** The question that the latest run answered (the text may ask none); until there is such a run, the text's own. */
function findQuestion(story: Story): EditableQuestion | undefined {
  const answered = findAnswered(story);
  const question = asMapping(get(story.data, getQuestionPath(story)));
  const kind = listQuestionKinds().find(({ key }) => (answered ? key === answered.kind : Object.hasOwn(question, key)));
  if (!kind || !story.data) return undefined;
  if (answered) return { kind, slots: answered.slots };
  const value = question[kind.key];
  const slots = isMapping(value) ? value : { [listSlots(kind)[0]?.key ?? ""]: value };
  return { kind, slots: Object.fromEntries(Object.entries(slots).map(([key, slot]) => [key, asText(slot)])) };
}

/** The sentence template for a question. The key `kind.verb` is preferred if it asks about a step with that verb. */
function findTemplate(story: Story, { kind, slots }: EditableQuestion): string | undefined {
  const step = entries(story.data, "steps").find((candidate, i) => getEntryId("steps", candidate, i) === slots.of);
  const verb = step && findVerb("steps", step)?.key;
  const template = lookUp("sentences", `ask.${kind.key}.${verb}`) ?? lookUp("sentences", `ask.${kind.key}`);
  return template && fitPreposition(template, slots.at_office);
}

/** Take a text with a changed question, and add what its `subject` needs. */
function editQuestion(story: Story, text: string, subject: string): void {
  story.edit(withRightNamed(withReferences(withProseUpdated(text, story), story, subject), story, subject));
}

function QuestionSlot({
  story,
  written,
  name,
  shown,
}: {
  story: Story;
  written: EditableQuestion;
  name: string;
  shown?: string;
}) {
  const { kind, slots } = written;
  const key = listSlots(kind).find((slot) => slot.key === name);
  if (!key) return null;
  const value = slots[name] ?? "";
  const label = say("asked-slot", { what: keyLabel(name, "ask") });
  const pick = (picked: string, text = story.text) => {
    const newSlots = Object.fromEntries(
      Object.entries({ ...slots, [name]: picked }).filter(([, slotValue]) => slotValue),
    );
    const question = asMapping(get(story.data, getQuestionPath(story)));
    const isWritten = Object.hasOwn(question, kind.key);
    const edited = isWritten
      ? put(text, [...getQuestionPath(story), kind.key], newSlots)
      : put(text, getQuestionPath(story), { [kind.key]: newSlots });
    editQuestion(story, edited, picked);
  };
  const right = story.latest?.answer.rights.find(({ id }) => id === slots.right);
  const origin = kind.key === "priority_date" && name === "at_office" && right && officeName(story.data, right.office);
  const placeholder = origin || say(`any-${name}`);
  const offered = listOptions(story, key.shape, listAllowedVerbs(kind))?.map((option) => {
    const row = key.shape.is === "scalar" && key.shape.kind === "step" && findRow(story.latest, option.value);
    return row ? { ...option, label: replaceIdsByNames(story, localise(row.name)) } : option;
  });
  if (!offered) {
    const onDone = (typed: string) => pick(parseQuantity(typed, notation()));
    return (
      <Field
        label={label}
        value={formatQuantity(value, notation())}
        empty={placeholder}
        example={say("when-asked")}
        onDone={onDone}
      />
    );
  }
  const options = key.required || shown ? offered : [{ value: "", label: placeholder }, ...offered];
  if (needsMember(key.shape) && !shown) {
    // An office that merely joined would have nothing to answer, so it replaces the one that is asked about.
    const currentOffice = value || (origin ? right.office : "");
    const canMove = getOwn(site.offices, currentOffice) !== undefined;
    const onPick = (code: string) => {
      if (options.some((option) => option.value === code)) pick(code);
      else if (canMove) replaceOffice(story, currentOffice, code);
      else pick(code, withOffice(story, code));
    };
    const about = canMove
      ? say("office-replaces", { office: officeName(story.data, currentOffice) })
      : say("office-joins");
    return (
      <OfficeSlot {...{ label, options, about, onPick }} shown={value ? officeName(story.data, value) : placeholder} />
    );
  }
  const words = name === "right" && kind.key === "priority_date" && right?.words;
  return <Select label={label} value={value} options={options} shown={shown ?? (words || undefined)} onPick={pick} />;
}

/** The verbs that the step in a question of this kind may have; empty for any. */
function listAllowedVerbs({ key }: Key): string[] {
  if (key === "legal_effect") return VERBS_WITH_LEGAL_EFFECT;
  return key === "decision" || key === "power" ? ["propose"] : [];
}

/** The kinds of question that this story has a subject for. The chosen one takes the place of the first question. */
function QuestionKindMenu({ story }: { story: Story }) {
  const currentSlots = findQuestion(story)?.slots ?? {};
  const confidentialSteps = entries(story.data, "steps").map((step, i) =>
    step.confidential || step.deposit ? getEntryId("steps", step, i) : "",
  );
  const subjectOf = (kind: Key, key: Key) =>
    kind.key === "confidential"
      ? confidentialSteps.findLast(Boolean)
      : (key.key === "right" && currentSlots.right) ||
        asText(chooseInitialValue(story, { ...key, verbs: listAllowedVerbs(kind) }));
  return (
    <div class="choices">
      {listQuestionKinds().map((kind) => {
        const [key] = listSlots(kind);
        const subject = key && subjectOf(kind, key);
        const pick = () =>
          editQuestion(story, put(story.text, getQuestionPath(story), { [kind.key]: subject }), subject ?? "");
        return (
          subject && (
            <ChoiceButton key={kind.key} name={kind.meaning[screen.language] ?? kind.meaning.en} onPick={pick} />
          )
        );
      })}
    </div>
  );
}

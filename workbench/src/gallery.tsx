// The shipped questions with the answers that they had when the folder was built. Nothing here needs Python.
import { CERTIFICATE_FRAGMENT } from "./certificate";
import { fragmentOf } from "./link";
import { firstLines, type Question, shipped, site } from "./site";
import { Story } from "./story";
import { langOf, local, lookUp, say } from "./words";

const headingOf = ({ topic }: Question) => lookUp("page", `topic-${topic}`) ?? topic.replaceAll("-", " ");

export function Gallery() {
  const changed = Story.changed();
  const yours = changed.filter((name) => !shipped(name));
  const advice = site.questions.find(({ topic }) => topic === "advice");
  return (
    <main class="gallery">
      <h1 tabIndex={-1}>{say("headline")}</h1>
      <p class="lead">{say("lead")}</p>
      <p class="tools">
        {advice && (
          <a class="button" href={fragmentOf(advice.name)}>
            {say("advise")}
          </a>
        )}
        <a class="button" href={CERTIFICATE_FRAGMENT}>
          {say("check-certificate")}
        </a>
      </p>
      {yours.length > 0 && (
        <section>
          <h2>{say("topic-yours")}</h2>
          <ul>
            {yours.map((name) => (
              <li key={name}>
                <a href={fragmentOf(name)}>
                  <b>{name}</b>
                </a>
              </li>
            ))}
          </ul>
        </section>
      )}
      {[...new Set(site.questions.map(headingOf))].map((heading) => (
        <section key={heading}>
          <h2>{heading}</h2>
          <ul>
            {site.questions
              .filter((question) => headingOf(question) === heading)
              .map((question) => (
                <Card key={question.name} question={question} isChanged={changed.includes(question.name)} />
              ))}
          </ul>
        </section>
      ))}
    </main>
  );
}

function Card({ question, isChanged }: { question: Question; isChanged: boolean }) {
  const { title, register, basis } = question.answer;
  const isFirst = question === site.questions[0];
  return (
    <li class={isFirst ? "start" : ""}>
      <a href={fragmentOf(question.name)}>
        <b lang={langOf(title)}>{local(title)}</b>
        <span class={register === "whole" ? "" : "broken"}>
          {register !== "whole" && "✕ "}
          {firstLines(question.answer).map(local).join(" ")}
        </span>
        {basis && <small>{local(basis)}</small>}
        {isChanged ? <i>{say("changed")}</i> : isFirst && <i>{say("start-here")} →</i>}
      </a>
    </li>
  );
}

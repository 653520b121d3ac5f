"""Answers the questions of a scenario, such as "who owns the mark?", from the facts of a finished run (RunFacts).

Read `compose` first, then `replies` and `model`. The files share these terms:

- clause: part of a sentence, in any language (Sentence). `answer_clause("stall", waiting=...)` fills a template
  from `ipchain/sentences/en/` with arguments.
- reply: the answer to one question, as a value and a clause. Its grounds are the clauses that say why.
- remark: a clause that a report shows whatever was asked.
- dealing: an assignment, a licence or a pledge. Recordal is its entry in an office's register.
- effect: what one act means in law at one office (EffectShown).
- part: a right as one register holds it. A division is a right that a partial assignment split off.
- office file: the data on one office's law. Each value in it is a legal fact, with a source and a confidence.

The whole answer
    `compose` (builds it), `model` and `vote_model` (its types), `tags` (how code selects clauses), `remarks` (collects
    them), `expected` (were the expectations met?), `expected_subjects` (in place of questions, if the scenario has
    none)

One question
    `replies` (dispatches by kind), `on_run` (questions that are not legal), `asking` (`ipchain ask`),
    `standard_questions` (those that fit any run), `what_changed` (two runs compared), `missing_subjects` (why there is
    no such right or act), `member_states` (a state that a regional right reaches), `scope` (what the simulated law
    omits)

Legal questions, one module for each
    `on_owner`, `on_holder_name`, `on_licensees`, `on_status`, `on_priority_date`, `on_settles`, `on_legal_effect`,
    `on_owed`. They share `reply_parts`, `register_parts`, `division_labels` and `office_answers`.

Wording and arrangement
    `statements` (an answer as a full sentence), `short` (as a headline), `first_screen` (what is shown first), `layout`
    (the order in reports), `table` and `table_rows` (by jurisdiction), `short_grounds` (a row's ground), `rivals`
    (competing assignments), `rows` (the scenario as a table), `legal_names` (countries, laws and acts)

Causes: the same run with one change
    `causes` (the entry point), `suspects` (what to change), `replays` (reruns and compares), `short_causes` (the result
    in brief), `deciding_events` (what a change takes away)

The outcome of a step
    `steps` (one line each), `refusals` (the reason), `unsupported_requests` (what a scenario cannot state),
    `side_effects`, `queries` (queries and certificates), `deposits` (confidential texts), `corrections` (of the owner)

Owners and licensees
    `owners` (names and shares), `owners_in_law`, `unknown_owners`, `owned_parts` (after partial assignments),
    `forked_owners` (in each copy after a fork), `holder_names` (changes of name), `licensees`,
    `portfolio` (all that a party owns)

The effect of a dealing
    `effects`, `effect_sources` (citations), `later_assignees` (whom a licence binds), `notice_rule` (who knew of it),
    `deciding_facts` (notice, consent, restoration), `recordal_requests` (pending ones), `late_recordals` (which day
    counts), `register_modes` (one title, or separate registers), `contract_reach`, `competent_register` (WIPO's own
    recordals), `entitlement` (to an international registration)

The state of a right
    `states` (in force or ended), `rights` (refusals, priority, opposition), `items` (challenges, pledges, lost
    classes), `duties` (fees and royalties), `deadlines` (time limits), `examination` (assumed registrations and final
    refusals), `imports` (existing rights)

The law behind an answer
    `grounds` (rules and citations), `used_law` (the facts cited), `unverified`, `assumed` (the key 'assume'),
    `missing_law` (facts that an office file lacks), `open_periods` (the same, for time limits), `law_questions` (for a
    lawyer)

The health of the ledger
    `diagnosis` (did it fail?), `failures` (how), `faults` (if it did not), `circumstances` (a fault in words),
    `bottlenecks`, `rewrites` (rolled-back entries), `figures` (the value of a metric), `exchanges` (the basis of a pass
    rate)

Governance
    `members` (motions, membership, keys), `vote_counts`, `ballots`, `vote_clocks`, `settings` (refoundings, upgrades,
    endorsements)

Linked ledgers
    `moves` (what crosses a link), `window` (late updates), `standstill` (a stalled link), `following` (decisions,
    identities)
"""

# To change this scenario: ipchain scenarios copy opposition-mix
ipchain: 1
title: When is a mark safe from opposition at six offices with different procedures?
description: >
  One international registration designates six offices. Three have pre-registration
  opposition, with a period of three months or thirty days; two have post-registration
  opposition; one has no opposition procedure. A rival opposes at five offices on the
  same day, and at the sixth too late. The status "opposed" then means a pending
  application at one office and a registered mark at another, and the time until the
  status is settled ranges from zero days to half a year. A second mark is still
  opposed at the end. Everything here is simulated and has no legal effect.
tags: [trade-mark, opposition, madrid, semantics]
seed: 7
calendar: 2026-01-05
duration: 5 min

# ---- who takes part ---------------------------------------------------------
# IB: WIPO. Opposition before registration: EM 3 months, US and KR 30 days.
# After registration: DE 3 months, JP 2 months. None: RU.
offices: [IB, EM, US, KR, DE, JP, RU]

parties:
  nova:  {name: Nova Teas (invented),    home: KR}
  rival: {name: Rival Infusions (invented), home: DE}

# ---- how the offices agree --------------------------------------------------
consensus:
  protocol: raft                   # tolerates 3 crashed offices out of 7; pbft: 2 crashed or Byzantine
  block_interval: 1 s
governance:
  model: one-office-one-vote
  quota: 2/3
network:
  profile: geographic

# ---- what happens -----------------------------------------------------------
steps:
  - id: file-nova
    at: 5 s
    label: Nova files an international registration at WIPO
    register: {right: nova-mark, kind: trade-mark, at_office: IB, owner: nova, words: NOVA, nice_classes: [30]}
  - id: designate-nova
    label: Nova designates six offices, each with its own procedure
    extend: {right: nova-mark, at_office: IB, to: [EM, US, KR, DE, JP, RU]}
  - id: file-stella
    label: Nova files a second one
    register: {right: stella-mark, kind: trade-mark, at_office: IB, owner: nova, words: STELLA, nice_classes: [30]}
  - id: designate-stella
    label: Nova designates the European Union and Germany for it
    extend: {right: stella-mark, at_office: IB, to: [EM, DE]}

  - id: day-20
    label: Twenty days later the rival has seen both marks
    jump: 20 days                  # 25 January
  - id: oppose-em
    label: The rival opposes at EUIPO, where nothing is registered yet
    oppose: {right: nova-mark, at_office: EM, by: rival, grounds: older mark}
  - id: oppose-us
    label: The rival opposes at USPTO, within the thirty days
    oppose: {right: nova-mark, at_office: US, by: rival, grounds: older mark}
  - id: oppose-de
    label: The rival opposes in Germany, against a mark that is registered
    oppose: {right: nova-mark, at_office: DE, by: rival, grounds: older mark}
  - id: oppose-jp
    label: The rival opposes in Japan, against a mark that is registered
    oppose: {right: nova-mark, at_office: JP, by: rival, grounds: older mark}
  - id: oppose-ru
    label: The rival opposes in Russia, which has no opposition procedure
    oppose: {right: nova-mark, at_office: RU, by: rival, grounds: older mark}
  - id: oppose-stella-em
    label: The rival opposes the second mark at EUIPO
    oppose: {right: stella-mark, at_office: EM, by: rival, grounds: older mark}
  - id: oppose-stella-de
    label: The rival opposes the second mark in Germany
    oppose: {right: stella-mark, at_office: DE, by: rival, grounds: older mark}

  - id: day-35
    label: Fifteen days later the rival remembers Korea
    jump: 15 days                  # 9 February; the thirty days ended on 4 February
  - id: oppose-kr
    label: The rival opposes in Korea, five days too late
    oppose: {right: nova-mark, at_office: KR, by: rival, grounds: older mark}

  - id: day-80
    label: USPTO decides after eighty days
    jump: 45 days
  - id: decide-us
    label: USPTO rejects the opposition and registers the mark
    decide: {right: nova-mark, at_office: US, upheld: no}
  - id: day-120
    label: The Japan Patent Office decides after a hundred and twenty days
    jump: 40 days
  - id: decide-jp
    label: JPO rejects the opposition; the registration stays
    decide: {right: nova-mark, at_office: JP, upheld: no}
  - id: day-150
    label: EUIPO decides after a hundred and fifty days
    jump: 30 days
  - id: decide-em
    label: EUIPO rejects the opposition and registers the mark
    decide: {right: nova-mark, at_office: EM, upheld: no}
  - id: day-180
    label: Germany decides last
    jump: 30 days                  # 4 July
  - id: decide-de
    label: The German office upholds the opposition; the registration is cancelled
    decide: {right: nova-mark, at_office: DE, upheld: yes}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: six-took-it
    outcome: {step: designate-nova, is: accepted}
    workstream: use-cases

  - id: opposed-at-em
    outcome: {step: oppose-em, is: pending}
    workstream: regulation

  - id: no-opposition-in-russia
    outcome: {step: oppose-ru, is: refused, because: opposition-not-offered}
    workstream: regulation
    why: In Russia anybody may file observations; there is no opposition

  - id: too-late-in-korea
    outcome: {step: oppose-kr, is: refused, because: window-closed}
    workstream: regulation
    why: The period has been thirty days since July 2025; before that it was two months

  - id: when-it-is-safe
    settles:
      right: nova-mark
      days: {RU: 0, KR: 31, US: 80, JP: 120, EM: 150, DE: 180}
    workstream: regulation
    why: One mark with one filing date is settled on six different dates

  - id: five-of-six-in-the-end
    legal_effect: {of: designate-nova, in: [EM, US, KR, JP, RU], not_in: [DE], coverage: 5/6}
    workstream: regulation

  - id: protected-since
    legal_effect: {of: designate-nova, gap_days: {RU: 0, JP: 0, KR: 31, US: 80, EM: 150}}
    workstream: regulation
    why: Where opposition comes after registration, the mark was protected all the time it was opposed

  - id: the-second-mark-is-open
    settles: {right: stella-mark, open_at: [EM, DE]}
    workstream: regulation

  - id: opposed-and-protected
    legal_effect: {of: designate-stella, in: [DE], not_in: [EM]}
    workstream: technical-standards
    why: A shared table that calls every opposed mark pending is wrong in Germany

  - id: opposed-at-em-means-pending
    at_end: {right: stella-mark, status: opposed, at_offices: [EM]}
    workstream: technical-standards

  - id: opposed-in-germany-means-challenged
    at_end: {right: stella-mark, status: challenged, at_offices: [DE]}
    workstream: technical-standards

  - id: life-cycle
    always: life-cycle
    workstream: regulation

# ---- what is asked ----------------------------------------------------------
ask:
  settles: nova-mark
  but_for: [central=IB]

ipchain: 1
title: $title
description: >-
  Three members vote on admitting a fourth office, and one votes against.
  Switch on the rule that admission must be unanimous to compare.
offices: [$second, $third, $fourth, $office]
consensus: {protocol: raft, validators: [$second, $third, $fourth]}
governance: {quota: 2/3, decisions: {admit-office: {quota: 100 %}}}

steps:
  - {id: motion, at: 10 s, propose: {at_office: $second, decision: admit-office, office: $office}}
  - {id: ballots, vote: {proposal: motion, ballots: {$second: yes, $third: yes, $fourth: no}}}

switched_off: [governance.decisions]
ask:
  decision: motion

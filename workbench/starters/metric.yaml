ipchain: 1
title: $title
description: >-
  Acacia files a mark while its office is cut off from the others.
  Change the duration of the partition, or switch on the crash.
calendar: 2026-01-14
skip_quiet: yes # keeps an outage of days quick
offices: [$office, $second, $third]
parties:
  acacia: {name: Acacia (invented), home: $office}

steps:
  - {id: filing, at: 15 s, register: {right: mark, kind: trade-mark, at_office: $office, owner: acacia, words: NOVA}}

faults:
  - {id: outage, at: 10 s, for: 1 min, partition: {isolate: $office}}
  - {id: crash, at: 1 min, for: 1 min, crash: $office}

switched_off: [crash]
ask:
  metric: {name: commit_latency, stat: max, at_office: $office}

ipchain: 1
title: Who owns a patent application while its assignment is being recorded?
offices: {JP: {recordal_time: 14 days}}
parties: [Ann, Bob]
steps:
  - {at: 2026-03-02, register: {right: drill, kind: patent, at_office: JP, owner: Ann}}
  - {id: sale, at: 2026-06-01, assign: {right: drill, at_office: JP, from: Ann, to: Bob}}
ask:
  - owner: {right: drill, as_of: 2026-06-05}
  - status: drill

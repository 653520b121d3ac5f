ipchain: 1
title: What does an Italian patent owe a month after its first annual fee fell due?
description: |
  In law: filed on 21 April 2014, it owes 60 euros by 30 April 2018, and 100 more in the six months after that.
  Source: Chamber of Commerce of Avellino on annual fees, with this example
calendar: 2014-04-21  # Monday
offices: [IT]
parties:
  lumen: {name: Lumen, home: IT}
steps:
  - register: {right: drill, kind: patent, at_office: IT, owner: lumen}
  - register: {right: saw, kind: patent, at_office: IT, owner: lumen, fees: played}
  - jump: 772 days  # Wednesday 2016-06-01
  - grant: {right: drill, at_office: IT}
  - grant: {right: saw, at_office: IT}
  - jump: 698 days  # Monday 2018-04-30
  - id: in-time
    pay: {right: drill, at_office: IT, by: lumen, for: annual-fee, amount: 60 EUR}
  - jump: 30 days  # Wednesday 2018-05-30
expect:
  - owed: {by: lumen, to: IT, exactly: 160 EUR}
  - outcome: {step: in-time, is: committed}

ipchain: 1
title: Does Alder keep its design after the sale?
answers: birch-owns-it           # the expectation that answers the title
duration: 2 min
offices: [JP, KR, GB]            # more: ipchain list offices

parties:
  alder: {name: Alder Lamps (invented), home: JP}
  birch: {name: Birch Interiors (invented), home: GB}

steps:                           # what happens
  - id: filing
    at: 10 s
    say: Alder registers the design of a lamp in Japan
    register: {right: lamp, kind: design, at_office: JP, owner: alder}

  - id: sale
    at: 40 s
    say: Alder sells the design to Birch
    assign: {right: lamp, at_office: JP, from: alder, to: birch}

faults:                          # what goes wrong; more: ipchain list faults
  - id: outage
    at: 30 s
    for: 30 s
    say: The computer of the Japanese office is down
    crash: JP                    # try KR, or [KR, GB]: does the sale still wait?

expect:                          # what you believe; more: ipchain list checks
  - id: birch-owns-it
    at_end: {right: lamp, owner: birch, at_offices: all}

  - id: the-sale-waits-under-a-minute
    outcome: {step: sale, is: final}
    within: 1 min                # try 10 s

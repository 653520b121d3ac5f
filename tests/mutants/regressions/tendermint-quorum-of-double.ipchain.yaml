ipchain: 1
title: A quorum that only a Byzantine office's double has counted raises no alarm
seed: 14
duration: 30 s
offices:
  QM: {name: Place QM, near: EM}
  QN: {name: Place QN, near: US}
  QO: {name: Place QO, near: JP}
  QP: {name: Place QP, near: KR}
parties: {ann: {name: Ann, home: QM}}
consensus:
  protocol: tendermint
  block_interval: 0 s
  propose_timeout: 100 ms
  vote_timeout: 12 ms 500 us
  timeout_step: 25 ms
  status_interval: 400 ms
  relay_window: 0 s
governance:
  model: weighted
  weights: {QM: 9, QN: 5, QO: 8, QP: 7}
  quota: 1/3
  more_than: yes
  quota_of: cast
  voting_period: 678 ms 166 us
network: {profile: ideal, delay: 8 ms, jitter: 4 ms 560 us, shape: exponential, duplicate: 20 %, disk: 100 us}
steps:
  - id: motion-0
    at: 1 s 614 ms 917 us
    propose: {at_office: QN, decision: upgrade, version: "2", voting_period: 54 ms}
  - id: motion-0-ballots-0
    at: 1 s 623 ms 30 us
    vote: {proposal: motion-0, ballots: {QN: "yes", QO: "yes", QP: "yes"}}
  - id: motion-1
    at: 432 ms 872 us
    propose: {at_office: QN, decision: upgrade, version: "2", voting_period: 455 ms}
  - id: motion-1-ballots-0
    at: 954 ms 580 us
    vote: {proposal: motion-1, ballots: {QM: abstain, QN: abstain, QP: "yes"}}
  - id: motion-1-ballots-1
    at: 659 ms 755 us
    vote: {proposal: motion-1, ballots: {QM: "no", QN: "no", QO: abstain, QP: "yes"}}
  - id: motion-2
    at: 445 ms 962 us
    propose: {at_office: QN, decision: readmit-office, office: QM, voting_period: 200 ms}
  - {id: motion-2-ballots-0, at: 803 ms 346 us, vote: {proposal: motion-2, ballots: {QN: "yes"}}}
  - {id: motion-2-ballots-1, at: 768 ms 249 us, vote: {proposal: motion-2, ballots: {QN: abstain, QP: "no"}}}
  - {id: core-settles, at: 1 s 766 ms, register: {right: core-settles, kind: design, at_office: QO, owner: ann}}
  - id: core-goes-on
    at: 8 s 858 ms 866 us
    register: {right: core-goes-on, kind: design, at_office: QO, owner: ann}
load:
  - {id: filings, rate: 1 / s, share: equal, until: 1 s 765 ms}
faults:
  - {id: pause-0, at: 1 s 637 ms 715 us, for: 50 ms 39 us, pause: QN}
  - id: reorder-1
    at: 1 s 601 ms 413 us
    for: 163 ms 587 us
    reorder: {office: QO, probability: 23 %, spread: 50 ms}
  - {id: clog-2, at: 870 ms 731 us, for: 36 ms 671 us, clog: {office: [QM, QP]}}
  - {id: pause-3, at: 1 s 252 ms 543 us, for: 512 ms 457 us, pause: QN}
  - id: skew-4
    at: 200 ms 399 us
    for: 307 ms 661 us
    clock_skew: {office: leader, offset: -27 ms, drift: -50000 ppm}
  - {id: reorder-5, at: 110 ms 903 us, for: 191 ms 445 us, reorder: {probability: 15 %, spread: 5 ms}}
  - {id: crash-6, at: 1 s 675 ms 227 us, for: 89 ms 773 us, crash: {office: QP, when: half-sent}}
  - {id: crash-7, at: 1 s 691 ms 998 us, for: 73 ms 2 us, crash: {office: leader, when: after-persist}}
  - {id: crash-8, at: 651 ms 497 us, for: 54 ms 669 us, crash: QM}
  - id: partition-9
    at: 553 ms 705 us
    for: 60 ms 322 us
    partition: {groups: [[QM, QP], [QN, QO]], every: 50 ms}
  - {id: pause-10, at: 1 s 344 ms 461 us, for: 420 ms 539 us, pause: leader}
  - {id: reorder-11, at: 439 ms 386 us, for: 74 ms 291 us, reorder: {probability: 21 %, spread: 50 ms}}
  - {id: crash-12, at: 260 ms 214 us, for: 87 ms 835 us, crash: leader}
  - {id: clog-13, at: 1 s 338 ms 243 us, for: 68 ms 788 us, clog: {office: [QM, QN, QO, QP], in_turns: yes}}
  - {id: silence-0, at: 692 ms 73 us, for: 6 ms 896 us, loss: {probability: 100 %}}
  - {id: silence-1, at: 742 ms 790 us, for: 18 ms 529 us, loss: {probability: 100 %}}
  - {id: silence-2, at: 773 ms 58 us, for: 5 ms 498 us, loss: {probability: 100 %}}
  - {id: silence-3, at: 823 ms 255 us, for: 11 ms 872 us, loss: {probability: 100 %}}
  - {id: silence-4, at: 884 ms 558 us, for: 12 ms 655 us, loss: {probability: 100 %}}
  - {id: silence-5, at: 925 ms 470 us, for: 14 ms 814 us, loss: {probability: 100 %}}
  - {id: silence-6, at: 970 ms 819 us, for: 10 ms 738 us, loss: {probability: 100 %}}
  - {id: silence-7, at: 999 ms 827 us, for: 18 ms 440 us, loss: {probability: 100 %}}
  - {id: silence-8, at: 1 s 32 ms 616 us, for: 6 ms 39 us, loss: {probability: 100 %}}
  - {id: silence-9, at: 1 s 61 ms 31 us, for: 9 ms 437 us, loss: {probability: 100 %}}
  - {id: silence-10, at: 1 s 94 ms 83 us, for: 7 ms 725 us, loss: {probability: 100 %}}
  - {id: silence-11, at: 1 s 144 ms 978 us, for: 13 ms 226 us, loss: {probability: 100 %}}
  - {id: silence-12, at: 1 s 198 ms 546 us, for: 8 ms 295 us, loss: {probability: 100 %}}
  - {id: silence-13, at: 1 s 221 ms 426 us, for: 11 ms 300 us, loss: {probability: 100 %}}
  - {id: silence-14, at: 1 s 255 ms 425 us, for: 10 ms 278 us, loss: {probability: 100 %}}
  - {id: silence-15, at: 1 s 307 ms 964 us, for: 16 ms 175 us, loss: {probability: 100 %}}
  - {id: silence-16, at: 1 s 362 ms 150 us, for: 5 ms 922 us, loss: {probability: 100 %}}
  - {id: silence-17, at: 1 s 389 ms 201 us, for: 15 ms 318 us, loss: {probability: 100 %}}
  - {id: silence-18, at: 1 s 438 ms 715 us, for: 9 ms 268 us, loss: {probability: 100 %}}
  - {id: silence-19, at: 1 s 464 ms 618 us, for: 19 ms 791 us, loss: {probability: 100 %}}
  - {id: silence-20, at: 1 s 526 ms 732 us, for: 16 ms 728 us, loss: {probability: 100 %}}
  - {id: silence-21, at: 1 s 574 ms 800 us, for: 17 ms 19 us, loss: {probability: 100 %}}
  - {id: silence-22, at: 1 s 613 ms 686 us, for: 18 ms 663 us, loss: {probability: 100 %}}
  - {id: silence-23, at: 1 s 646 ms 406 us, for: 17 ms 9 us, loss: {probability: 100 %}}
  - {id: silence-24, at: 1 s 685 ms 826 us, for: 11 ms 839 us, loss: {probability: 100 %}}
  - {id: silence-25, at: 1 s 743 ms 761 us, for: 13 ms 9 us, loss: {probability: 100 %}}
  - id: lies-QP
    at: 0 s
    for: 10 s 358 ms 866 us
    byzantine: {office: QP, behaviour: [skip-place, equivocate, amnesia]}
expect:
  - {id: commit-quorum, always: commit-quorum}

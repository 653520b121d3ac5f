ipchain: 1
title: Times as people type them
duration: 1h 30m
offices: [EM, JP, AU]
faults:
  - {at: 2 minutes 30 seconds, for: 1m10s, crash: JP}

ipchain: 1
title: A file with mistakes
duration: 20
offices: [EM, UK]
consensus: {protocol: rafft}
stepps: []

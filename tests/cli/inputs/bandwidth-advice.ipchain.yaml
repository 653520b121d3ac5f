ipchain: 1
title: A line of ten megabits
duration: 2 min
offices: [EM, JP, AU]
network: {bandwidth: 10 Mb/s}

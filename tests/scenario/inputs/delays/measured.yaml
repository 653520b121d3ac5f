ipchain: 1
title: Measured delays
duration: 2 min
offices: [EM, JP, AU]
network: {profile: measured, delays: square.csv}

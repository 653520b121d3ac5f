ipchain: 1
title: Weighted votes, all alike
duration: 2 min
offices: {EM: {weight: 1}, JP: {weight: 1}, AU: {weight: 1}}
governance: weighted

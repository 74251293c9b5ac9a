tasks:
  chance: probability
  sticky: no-affinity
  origin: source-address

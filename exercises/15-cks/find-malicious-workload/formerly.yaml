ids: [cks/curious-guest]
tasks:
  out: scale-down
  guests: others

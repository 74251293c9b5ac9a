ids: [cks/cheese-counter]
tasks:
  hole: scale-down

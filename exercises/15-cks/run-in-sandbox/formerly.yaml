ids: [cks/glass-cage]
tasks:
  snake: runtime-class
  more: scheduling

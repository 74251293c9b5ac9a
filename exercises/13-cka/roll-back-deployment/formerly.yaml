ids: [cka/ferry]
tasks:
  back: rollback
  always-three: min-available

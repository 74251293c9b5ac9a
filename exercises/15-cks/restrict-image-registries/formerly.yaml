ids: [cks/customs]
tasks:
  smuggled: reject
  allowed: admit

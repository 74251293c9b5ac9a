ids: [cka/scrolls]
tasks:
  scribe: claim

ids: [cka/lanterns]
tasks:
  kinds: list
  meaning: explain
  lantern: create

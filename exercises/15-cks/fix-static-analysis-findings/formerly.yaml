ids: [cks/kite-stall]
tasks:
  clean: manifest
  stall: apply

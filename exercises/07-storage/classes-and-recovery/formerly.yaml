tasks:
  logbook: install-driver
  thicker: expand
  storm: node-failure

ids: [ckad/image]
tasks:
  built: build
  saved: export
  running: run

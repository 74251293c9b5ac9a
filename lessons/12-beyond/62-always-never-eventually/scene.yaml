scene:
  files: [scene/exporter.yaml]

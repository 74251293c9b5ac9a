scene:
  apply: [scene/thumbnailer.yaml]

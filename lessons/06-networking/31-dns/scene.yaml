scene:
  apply: [scene/namespace.yaml, scene/shop.yaml]

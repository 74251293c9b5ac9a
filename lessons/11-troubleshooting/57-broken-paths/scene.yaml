scene:
  apply: [scene/shop.yaml]

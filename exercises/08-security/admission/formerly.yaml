tasks:
  toys: unblock
  versions: require-tags
  house-rules: scope

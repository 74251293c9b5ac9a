tasks:
  mint: canary
  winter: blue-green
  back: rollback-field

tasks:
  fewer: scale-up
  more: scale-down
  trouble: recovery

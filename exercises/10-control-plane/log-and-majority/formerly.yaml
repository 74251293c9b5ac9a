tasks:
  undone: overwritten
  green: replicated
  safe: commit-index
  alone: isolated-read

tasks:
  on-loan: add-label
  worn-gone: delete-by-label
  two-atlases: second-namespace

tasks:
  culprit: prefix
  room: writable
  copy: backup
  dodo: restore

tasks:
  fresh: encrypt-new
  old: encrypt-existing
  # These are in other exercises now: see lessons/site/features/progress/moved-tasks.ts.
  who: null
  who-deleted: null
  discreet: null
  audit-policy: null
  benchmark: null
  apparmor: null

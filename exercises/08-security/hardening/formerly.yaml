tasks:
  who: who-deleted
  fresh: encrypt-new
  old: encrypt-existing
  discreet: audit-policy

tasks:
  what-is-missing: missing-variable
  clock-goes: set-variable
  bell-rings: fix-image
  letter-kept: has-failed

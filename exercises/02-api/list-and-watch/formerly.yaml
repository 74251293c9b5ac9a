tasks:
  most: highest-value
  next: resume-version
  gone: watch-expired
  twigs: resolve-conflict

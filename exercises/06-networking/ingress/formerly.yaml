tasks:
  not-found: other-paths
  nobody-there: fix-503
  strangers: other-hosts

ids: [ckad/helm]
tasks:
  newer: upgrade
  market: install
  rumour: uninstall

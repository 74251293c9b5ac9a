ids: [cks/stowaway]
tasks:
  gone: remove
  crew: keep-workload

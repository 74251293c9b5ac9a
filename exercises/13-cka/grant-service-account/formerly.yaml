ids: [cka/freight-robot]
tasks:
  may: permissions
  only: least-privilege
  runs: pod

tasks:
  postman: cross-namespace
  crier: cluster-dns
  twins: pod-records
  questions: lookup-count

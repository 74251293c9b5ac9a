tasks:
  guests: survive-restart
  secret: in-memory
  height: pod-labels
  avalanche: pod-replaced

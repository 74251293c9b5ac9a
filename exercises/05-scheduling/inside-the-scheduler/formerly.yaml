tasks:
  ferry: scheduler-name
  tanker: memory-request
  yacht: anti-affinity
  seaplane: predict-node

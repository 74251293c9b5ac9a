# The number of Pods.
replicaCount: 1
# The number of worker processes in each Pod.
workers: 4

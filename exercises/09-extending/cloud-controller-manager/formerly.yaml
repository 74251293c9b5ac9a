tasks:
  greeted: initialize-nodes
  entrance: load-balancer
  thrift: delete-instance

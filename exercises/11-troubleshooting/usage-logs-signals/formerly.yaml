tasks:
  measured: metrics-server
  loud: most-cpu
  heavy: most-memory
  boiler: previous-log
  key: failed-order
  homeless: unschedulable

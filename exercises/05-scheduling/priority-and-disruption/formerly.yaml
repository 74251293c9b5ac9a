tasks:
  tower: preempt
  counters: budget
  repair: drain

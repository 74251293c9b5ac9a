tasks:
  pair: tolerance
  first: without-1
  second: without-2
  work: controllers

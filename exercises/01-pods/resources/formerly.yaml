tasks:
  painter: memory-limit
  sculptor: guaranteed
  first-to-go: evicted-first

ids: [cka/press-hall]
tasks:
  range: autoscaler
  calm: stabilization
  apart: spread
  never: required-rule

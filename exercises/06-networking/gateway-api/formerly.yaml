tasks:
  let-in: attach-route
  regulars: header-rule
  half: equal-split

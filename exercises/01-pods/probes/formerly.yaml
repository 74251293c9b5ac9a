tasks:
  coffee-lives: slow-start
  cakes-asked: readiness-probe
  which-one: which-probe

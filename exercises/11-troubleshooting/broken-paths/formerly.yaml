tasks:
  penguins: cart
  giraffes: search
  keeper: checkout
  vet: invoicer

ids: [cka/museum-at-night]
tasks:
  vault: ledger
  shop: checkout

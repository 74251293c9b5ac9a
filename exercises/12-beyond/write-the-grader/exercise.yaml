id: beyond/write-the-grader
level: build
minutes: 25
world: { nodes: 1, seed: 61 }
scene:
  files:
    - scene/good/checkout.yaml
    - scene/good/frontend.yaml
    - scene/good/storefront.yaml
    - scene/outage/cart.yaml
    - scene/outage/orders.yaml
    - scene/outage/reviews.yaml
    - scene/stuck/gateway.yaml
    - scene/stuck/reports.yaml
    - scene/under-capacity/catalog.yaml
    - scene/under-capacity/search.yaml
  verify:
    - { command: ls scene, contains: "good\noutage\nstuck\nunder-capacity" }
protect: true
tasks:
  no-outage:
    mode: level
    weight: 2
    check:
      all:
        - { finds: check.yaml, in: scene/outage, runs: 1, original: manifests }
        - { command: "grep -E '^[^#]*nginx:1[.]28\\b' check.yaml", contains: "nginx:1.28", message: other-image }
  min-ready:
    mode: level
    weight: 2
    check: { finds: check.yaml, in: scene/under-capacity, runs: 1, original: manifests }
  completes:
    mode: level
    weight: 2
    check:
      all:
        - { finds: check.yaml, in: scene/stuck, runs: 1, original: manifests }
        # A stuck rollout misses every deadline. This one takes four minutes.
        - finds: check.yaml
          in: scene/good/storefront.yaml
          original: manifests
          replacing: { sleep 4: sleep 78 }
          runs: 1
          message: late-deadline
  accepts-good:
    mode: level
    weight: 3
    check: { finds: check.yaml, in: scene/good, not: true, runs: 1, original: manifests }

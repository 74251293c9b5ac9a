id: api/reconcile-loop
level: build
minutes: 30
world: { nodes: 2, seed: 11 }
scene:
  files: [scene/edge-triggered.yaml, scene/checks/scale-up.yaml, scene/checks/scale-down.yaml, scene/checks/recovery.yaml]
  verify:
    - { command: ls scene/checks, contains: "recovery.yaml\nscale-down.yaml\nscale-up.yaml" }
protect: true
tasks:
  scale-up:
    mode: level
    weight: 2
    check:
      all:
        - { finds: scene/checks/scale-up.yaml, in: controller.yaml, not: true, original: check }
        - { command: cat controller.yaml, contains: worker-pool, message: fixed-number }
  scale-down:
    mode: level
    weight: 2
    needs: [scale-up]
    check: { finds: scene/checks/scale-down.yaml, in: controller.yaml, not: true, original: check }
  recovery:
    mode: level
    weight: 3
    needs: [scale-down]
    check: { finds: scene/checks/recovery.yaml, in: controller.yaml, not: true, original: check }

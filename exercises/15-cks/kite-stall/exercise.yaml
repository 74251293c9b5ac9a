id: cks/kite-stall
level: exam
minutes: 7
exam: { domain: supply-chain, points: 7, lesson: security/supply-chain }
world: { nodes: 1, seed: 12 }
tasks:
  clean:
    mode: level
    weight: 3
    check:
      all:
        - { command: kubefold check scene/kite.yaml, contains: all ready, message: broken }
        - { command: kubefold check scene/kite.yaml, contains: "warning:", not: true, message: findings }
  stall:
    mode: eventually
    within: 15
    weight: 2
    needs: [clean]
    check: { object: { resource: deployments.apps, name: kite }, where: { status.readyReplicas: 2 } }

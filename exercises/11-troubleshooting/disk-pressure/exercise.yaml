id: troubleshooting/disk-pressure
level: fix
minutes: 15
world: { nodes: 2, seed: 58 }
scene:
  apply: [scene/reports.yaml]
  onNodes:
    node-2: |
      mkdir -p /srv/archive /var/log/exporter
      fallocate -l 12G /srv/archive/2025.tar
      fallocate -l 21G /var/log/exporter/debug.log
      sleep 15
  verify:
    - { object: { resource: nodes, name: node-2 }, where: { "status.conditions[type=DiskPressure].status": "True" } }
    - { absent: { resource: pods, labels: { app: reports } }, where: { status.phase: Running } }
protect: true
tasks:
  file:
    mode: answer
    check: { oneOf: [/var/log/exporter/debug.log], message: wrong-file }
  pressure:
    weight: 2
    check:
      all:
        - { command: "ssh node-2 du -sm /srv/archive/2025.tar", contains: "12288", wholeNumbers: true, message: archive-lost }
        - object: { resource: nodes, name: node-2 }
          where: { "status.conditions[type=DiskPressure].status": "False" }
          message: still-under-pressure
        - command: ssh node-2 df / | awk 'NR == 2 && $5 + 0 < 80 { print "enough" }'
          contains: enough
          message: still-full
  running:
    needs: [pressure]
    check:
      all:
        - object: { resource: deployments.apps, name: reports }
          where: { status.availableReplicas: ">=2" }
          message: not-available
        - { absent: { resource: pods, labels: { app: reports } }, where: { "status.conditions[type=DisruptionTarget].status": "True" }, message: evicted-left }
    keep:
      - { object: { resource: deployments.apps, name: reports }, paths: [spec.template.spec], replaceable: true }

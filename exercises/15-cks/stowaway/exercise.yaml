id: cks/stowaway
level: exam
minutes: 6
exam: { domain: system, points: 5, lesson: troubleshooting/broken-nodes }
world: { nodes: 1, seed: 5 }
scene:
  apply: [scene/ship.yaml]
  onNodes:
    node-1: |
      printf 'apiVersion: v1\nkind: Pod\nmetadata: { name: stowaway }\nspec:\n  hostNetwork: true\n  containers:\n  - { name: main, image: "busybox:1.36", command: [httpd, -f, -p, "8099"] }\n' > /etc/kubernetes/manifests/stowaway.yaml
  verify:
    - { count: { resource: pods, name: stowaway-node-1 }, min: 1 }
tasks:
  gone:
    mode: eventually
    within: 45
    weight: 2
    check: { command: ssh node-1 ss -tln, contains: "8099", not: true, message: listens }
  crew:
    mode: level
    needs: [gone]
    check: { count: { resource: pods, name: cook }, where: { status.phase: Running }, min: 1 }

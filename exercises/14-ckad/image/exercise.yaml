id: ckad/image
level: exam
minutes: 8
exam: { domain: build, points: 7, lesson: before-the-cluster/images }
world: { nodes: 1, seed: 1 }
tasks:
  built:
    mode: level
    weight: 2
    check:
      all:
        - { command: "podman run --rm ferry:2.1 cat /www/index.html", contains: 06:40 to the island, message: not-built }
        - { command: "[ $(podman run --rm ferry:2.1 id -u) = 1000 ] && echo matches", contains: matches, message: somebody-else }
  saved:
    mode: level
    weight: 2
    check:
      all:
        - { command: podman load -i ferry.tar, contains: "/ferry:2.1", message: no-archive }
        - { command: grep -q oci-layout ferry.tar && echo matches, contains: matches, message: other-format }
  running:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: pods, name: ferry }, where: { "spec.containers[0].image": "*learner/ferry:2.1" } }
        - { command: kubectl exec ferry -- wget -qO- localhost:8080, contains: 06:40 to the island, message: not-serving }

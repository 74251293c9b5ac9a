id: ckad/image
level: exam
minutes: 8
exam: { domain: build, points: 7 }
world: { nodes: 1, seed: 1 }
tasks:
  built:
    mode: level
    weight: 2
    check:
      all:
        - { typed: "podman run --rm ferry:2.1 cat /www/index.html", shows: 06:40 to the island }
        - { typed: "[ $(podman run --rm ferry:2.1 id -u) = 1000 ] && echo harmless", shows: harmless, says: somebody-else }
  saved:
    mode: level
    weight: 2
    check:
      all:
        - { typed: podman load -i ferry.tar, shows: "localhost/ferry:2.1", says: no-archive }
        - { typed: grep -c oci-layout ferry.tar, shows: "1", says: other-format }
  running:
    mode: level
    weight: 2
    check: { typed: kubectl exec ferry -- wget -qO- localhost:8080, shows: 06:40 to the island }

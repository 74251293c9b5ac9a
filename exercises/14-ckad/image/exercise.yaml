id: ckad/image
level: exam
minutes: 8
exam: { domain: build, points: 7, lesson: before-the-cluster/images }
world: { nodes: 1, seed: 1 }
scene:
  files: [scene/ferry/Dockerfile, scene/ferry/timetable.txt]
protect: true
tasks:
  built:
    mode: level
    weight: 2
    check:
      all:
        - { command: "podman run --rm ferry:2.1 cat /www/index.html", contains: 06:40 to the island, message: not-built }
        - { command: "[ $(podman run --rm ferry:2.1 id -u) = 1000 ] && echo matches", contains: matches, message: somebody-else }
        - command: podman build -t grader scene/ferry > /dev/null && echo "uid=$(podman run --rm grader id -u);"
          contains: uid=1000;
          message: dockerfile-unchanged
  saved:
    mode: level
    weight: 2
    check:
      all:
        - { command: "podman load -i ferry.tar | grep -q '/ferry:2.1$' && echo matches", contains: matches, message: no-archive }
        - { command: grep -q oci-layout ferry.tar && echo matches, contains: matches, message: other-format }
        - command: >-
            user=$(podman run --rm ferry:2.1 id -u); image=$(podman load -i ferry.tar | grep '/ferry:2.1$' | sed 's/.* //');
            [ "$(podman run --rm $image id -u)" = "$user" ] && echo matches
          contains: matches
          message: stale-archive
  running:
    mode: level
    weight: 2
    check:
      all:
        - { container: { resource: pods, name: ferry }, image: "docker.io/learner/ferry:2.1" }
        - { command: kubectl exec ferry -- wget -qO- localhost:8080, contains: 06:40 to the island, message: not-serving }
        - command: >-
            [ "$(kubectl exec ferry -- id -u)" = "$(podman run --rm ferry:2.1 id -u)" ] && echo matches
          contains: matches
          message: stale-pod

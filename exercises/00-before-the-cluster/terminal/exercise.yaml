id: before-the-cluster/terminal
level: do
minutes: 10
world: { nodes: 2, seed: 1 }
scene:
  apply: [scene/aquarium.yaml]
  verify:
    - { object: { resource: pods, name: giant-pacific-octopus-called-marguerite }, where: { status.phase: Running } }
tasks:
  octopus:
    mode: level
    check:
      object: { resource: pods, name: giant-pacific-octopus-called-marguerite }
      where: { metadata.labels.hungry: "yes" }
      message: not-fed
  list:
    mode: level
    check:
      all:
        - command: for fish in $(kubectl get pods -o name --field-selector spec.nodeName=node-2); do grep -q "${fish#pod/}" node-2.txt || echo missing; done
          contains: missing
          not: true
          message: some-missing
        - command: for fish in $(kubectl get pods -o name --field-selector spec.nodeName=node-1); do grep -q "${fish#pod/}" node-2.txt && echo stranger; done
          contains: stranger
          not: true
          message: strangers
  address:
    mode: level
    check:
      command: '[ "$(cat address.txt)" = "$(kubectl get pod eel -o jsonpath={.status.podIP})" ] && echo exact'
      contains: exact
      message: not-exact
  shark:
    mode: level
    check:
      command: kubectl apply --dry-run=server -f shark.yaml -o jsonpath='{.kind} {.metadata.name} {.spec.containers[0].image}'
      contains: Pod shark nginx:1.27
      message: no-shark
  open-sea:
    mode: level
    needs: [shark]
    check: { object: { resource: pods, name: shark }, where: { metadata.labels.tank: open }, message: not-in-there }

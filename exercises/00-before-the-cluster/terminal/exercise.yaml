id: before-the-cluster/terminal
level: do
minutes: 10
world: { nodes: 2, seed: 1 }
scene:
  apply: [scene/aquarium.yaml]
  verify:
    - { object: { resource: pods, name: giant-pacific-octopus-called-marguerite }, where: { status.phase: Running } }
protect: true
tasks:
  octopus:
    mode: level
    check:
      all:
        - object: { resource: pods, name: giant-pacific-octopus-called-marguerite }
          where: { metadata.labels.hungry: "yes" }
          message: label-missing
        - { count: { resource: pods, labels: { hungry: "yes" } }, max: 1, message: too-many }
  list:
    mode: level
    check:
      all:
        - command: for pod in $(kubectl get pods -o name --field-selector spec.nodeName=node-2,metadata.name!=shark -l tank); do grep -q "${pod#pod/}" node-2.txt || echo missing; done
          contains: missing
          not: true
          message: some-missing
        - command: for pod in $(kubectl get pods -o name --field-selector spec.nodeName=node-1); do grep -q "${pod#pod/}" node-2.txt && echo unexpected; done
          contains: unexpected
          not: true
          message: other-pods
  address:
    mode: level
    keep:
      - { object: { resource: pods, name: eel } }
    check:
      command: '[ "$(cat address.txt)" = "$(kubectl get pod eel -o jsonpath={.status.podIP})" ] && echo exact'
      contains: exact
      message: not-exact
  shark:
    mode: level
    check:
      command: kubectl apply --dry-run=server -f shark.yaml -o jsonpath='{.kind} {.metadata.name} {.spec.containers[*].image};' | sed 's|docker.io/||; s|library/||'
      contains: Pod shark nginx:1.27;
      message: invalid-manifest
  open-sea:
    mode: level
    needs: [shark]
    check:
      all:
        - { object: { resource: pods, name: shark }, where: { metadata.labels.tank: open }, message: pod-missing }
        - command: kubectl create --dry-run=client -f shark.yaml -o jsonpath='tank={.metadata.labels.tank};'
          contains: tank=open;
          message: not-in-file
        - { container: { resource: pods, name: shark }, image: "nginx:1.27" }
        - absent: { resource: pods, name: shark }
          where: { "metadata.managedFields[manager=kubectl-run].manager": present }
          message: not-from-file

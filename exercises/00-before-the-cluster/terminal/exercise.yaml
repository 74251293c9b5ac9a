id: before-the-cluster/terminal
level: do
minutes: 10
world: { nodes: 2, seed: 1 }
scene:
  apply: [scene/pods.yaml, shop/db.yaml, shop/web-service.yaml, shop/web.yaml]
  verify:
    - { object: { resource: pods, name: notification-dispatcher-eu-central-1 }, where: { status.phase: Running } }
protect: true
compareNewPods: true
tasks:
  add-label:
    mode: level
    check:
      all:
        - object: { resource: pods, name: notification-dispatcher-eu-central-1 }
          where: { metadata.labels.check: tomorrow }
          message: label-missing
        - { count: { resource: pods, labels: { check: tomorrow } }, max: 1, message: too-many }
  list:
    mode: level
    check:
      all:
        # Pods that the learner has created since the start may be in the list or not.
        - command: &compare-list >-
            start=$(kubectl get deployment web -o json | jq '.metadata.creationTimestamp | fromdate + 1');
            kubectl get pods -A -o json | jq -r --argjson start $start '.items[] | select((.metadata.creationTimestamp | fromdate) <= $start)
            | [.metadata.name, .spec.nodeName, .metadata.namespace] | join(" ")' |
            while read pod place; do grep -q $pod node-2.txt && echo "listed $place" || echo "missing $place"; done
          contains: missing node-2 default
          not: true
          message: some-missing
        - { command: *compare-list, contains: listed node-2, message: some-missing }
        - { command: *compare-list, contains: listed node-1, not: true, message: other-pods }
        - { command: *compare-list, contains: missing node-2, not: true, message: one-namespace }
  address:
    mode: level
    check:
      command: 'ip=$(kubectl get pod inventory -o jsonpath={.status.podIP}) && [ -n "$ip" ] && [ "$(echo $(cat address.txt))" = "$ip" ] && echo exact'
      contains: exact
      message: not-exact
  write-manifest:
    mode: level
    check:
      command: kubectl delete pod dashboard --now --ignore-not-found >&2; kubectl create --dry-run=server -f dashboard.yaml -o json
      where: { kind: Pod, metadata.name: dashboard, "spec.containers[*].image": "nginx:1.27" }
      message: invalid-manifest
  create-pod:
    mode: level
    needs: [write-manifest]
    check:
      all:
        - { object: { resource: pods, name: dashboard }, where: { metadata.labels.tier: frontend }, message: pod-missing }
        - command: kubectl create --dry-run=client -f dashboard.yaml -o jsonpath='tier={.metadata.labels.tier};'
          contains: tier=frontend;
          message: not-in-file
        - { container: { resource: pods, name: dashboard }, image: "nginx:1.27" }
        - absent: { resource: pods, name: dashboard }
          where: { "metadata.managedFields[manager=kubectl-run].manager": present }
          message: not-from-file
        - { routes: { name: web }, to: { labels: { app: web } } }

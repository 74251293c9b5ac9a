id: security/sandboxes
level: fix
minutes: 15
world: { nodes: 2, seed: 44 }
scene:
  apply: [shop/db.yaml, shop/web.yaml, shop/web-service.yaml, scene/recommender.yaml]
  onNodes:
    node-2: |
      printf "\n[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runsc]\n  runtime_type = 'io.containerd.runsc.v1'\n" >> /etc/containerd/config.toml
      systemctl restart containerd
protect: true
tasks:
  sandbox:
    weight: 2
    keep:
      - object: { resource: deployments.apps, name: recommender }
        paths: ["spec.template.spec.containers[0].image", "spec.template.spec.containers[0].command"]
        replaceable: true
    check:
      command: >-
        echo $(for pod in $(kubectl get pods -l app=recommender -o name); do kubectl exec $pod -- dmesg | grep -c 'Starting gVisor'; done) |
        grep -xE '1( 1)+' && echo grader-verdict-ok
      contains: grader-verdict-ok
      message: not-sandboxed
  scheduling:
    mode: eventually
    within: 15
    when: >-
      kubectl uncordon node-1; kubectl create deployment grader-trial --image=nginx:1.27 --replicas=4 --dry-run=client -o json |
      jq '.spec.template.spec += {runtimeClassName: "sandbox", tolerations: [{operator: "Exists"}]}' | kubectl create -f -;
      kubectl run grader-plain --image=nginx:1.27 --overrides='{"spec":{"runtimeClassName":"sandbox"}}'
    check:
      all:
        - { object: { resource: deployments.apps, name: grader-trial }, where: { status.readyReplicas: 4 }, message: wrong-nodes }
        - { command: kubectl exec deploy/grader-trial -- dmesg, contains: gVisor, message: wrong-nodes }
        - { object: { resource: pods, name: grader-plain }, where: { status.phase: Running }, message: wrong-nodes }
  apparmor:
    mode: level
    check:
      command: >-
        kubectl create --dry-run=client -f confined.yaml -o json |
        jq -r 'select(.kind == "Pod" and (.spec.containers | length) == 1 and .spec.containers[0].name and .spec.containers[0].image) | .spec | .containers[0].securityContext.appArmorProfile // .securityContext.appArmorProfile | "\(.type)/\(.localhostProfile)."'
      contains: Localhost/k8s-deny-write.
      message: no-profile

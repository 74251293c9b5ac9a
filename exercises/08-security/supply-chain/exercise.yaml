id: security/supply-chain
level: fix
minutes: 30
world: { controlPlanes: 1, nodes: 1, seed: 44, addOns: [kube-network-policies] }
scene:
  apply: [scene/museum.yaml]
  files: [scene/lyrebird.spdx.json, scene/magpie.spdx.json, scene/parrot.spdx.json]
  onNodes:
    control-plane: |
      printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: Metadata\n  resources:\n  - resources: [pods/exec]\n' > /etc/kubernetes/pki/audit.yaml
      sed -i 's#^    - --allow-privileged=true#&\n    - --audit-log-path=-\n    - --audit-policy-file=/etc/kubernetes/pki/audit.yaml#' /etc/kubernetes/manifests/kube-apiserver.yaml
    node-1: |
      printf "\n[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runsc]\n  runtime_type = 'io.containerd.runsc.v1'\n" >> /etc/containerd/config.toml
      systemctl restart containerd
  command: >-
    kubectl exec deploy/workshop -- date;
    touch none; kubectl --kubeconfig none -s https://172.18.0.2:6443 --insecure-skip-tls-verify --token=$(kubectl create token cleaner)
    exec deploy/tickets -- sh -c 'echo Tuesday, 2 am, the blue diamond > /tmp/plan'
  verify:
    - { count: { resource: pods, labels: { app: tickets } }, min: 2, max: 2 }
protect: true
tasks:
  guide:
    mode: answer
    check: { oneOf: [lyrebird, lyrebird.spdx.json, scene/lyrebird.spdx.json, "lyrebird:3.0"], message: wrong-image }
  sealed:
    mode: level
    weight: 2
    check:
      all:
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: trial }, spec: { containers: [{ name: main, image: "busybox:1.36" }] } }
          not: true
          contains: ValidatingAdmissionPolicy
          message: tag-allowed
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: trial }, spec: { initContainers: [{ name: first, image: "busybox:1.36" }], containers: [{ name: main, image: "busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090" }] } }
          not: true
          contains: ValidatingAdmissionPolicy
          message: init-container-allowed
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: trial }, spec: { containers: [{ name: main, image: "busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090" }] } }
          message: valid-rejected
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: trial, namespace: kube-system }, spec: { containers: [{ name: main, image: "busybox:1.36" }] } }
          message: system-not-exempt
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: trial }, spec: { initContainers: [{ name: first, image: "busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090" }], containers: [{ name: main, image: "busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090" }] } }
          message: valid-rejected
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: trial }, spec: { containers: [{ name: main, image: "busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090" }, { name: side, image: "busybox:1.36" }] } }
          not: true
          contains: ValidatingAdmissionPolicy
          message: tag-allowed
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: trial, namespace: kube-public }, spec: { containers: [{ name: main, image: "busybox:1.36" }] } }
          not: true
          contains: ValidatingAdmissionPolicy
          message: too-narrow
  intruder:
    keep:
      - { object: { resource: deployments.apps, name: tickets }, paths: ["spec.replicas"], replaceable: true }
    mode: level
    weight: 3
    check:
      all:
        - command: 'for p in $(kubectl get pods -o name); do kubectl exec $p -- cat /tmp/plan; done'
          contains: diamond
          message: evidence-gone
        - command: "for p in $(kubectl get pods -o name); do kubectl exec $p -- sh -c 'test -f /tmp/plan && wget -qO- -T 1 http://$TICKETS_SERVICE_HOST'; done"
          contains: One ticket
          not: true
          message: egress-open
        - command: "for p in $(kubectl get pods -o name); do kubectl exec $p -- sh -c 'test -f /tmp/plan && timeout 2 nslookup kubernetes.default.svc.cluster.local'; done"
          contains: "Name:"
          not: true
          message: egress-open
        - command: "kubectl exec deploy/workshop -- sh -c 'for i in 1 2 3 4 5 6 7 8; do wget -qO- -T 1 http://tickets || echo nobody; done'"
          contains: nobody
          not: true
          message: requests-fail
        - command: >-
            for p in $(kubectl get pods -o name); do kubectl exec $p -- test -f /tmp/plan &&
            kubectl exec deploy/workshop -- wget -qO- -T 1 http://$(kubectl get $p -o jsonpath='{.status.podIP}'); done
          contains: One ticket
          not: true
          message: ingress-open
  workshop:
    keep:
      - { object: { resource: deployments.apps, name: workshop }, paths: ["spec.replicas", "spec.template.spec.containers[0].image", "spec.template.spec.containers[0].command"], replaceable: true }
    mode: eventually
    within: 20
    weight: 2
    check: { command: kubectl exec deploy/workshop -- dmesg, contains: gVisor, message: not-sandboxed }
  checksum:
    mode: answer
    check: { oneOf: [magpie, magpie.spdx.json, scene/magpie.spdx.json, "magpie:2.1"], message: wrong-checksum }
  signature:
    mode: level
    check:
      all:
        - { command: "grep -E '^ *cosign +verify ' verify.sh", contains: cosign, message: not-verified }
        - { command: "grep -E -e '--key[= ]+[^ ]*cosign.pub\\b' verify.sh", contains: cosign.pub, message: not-verified }
        - { command: "grep -v '^ *#' verify.sh | tr -d '\\042\\047' | grep -E '(^|[ =])registry.example.com/web:1.0( |;|$)'", contains: "registry.example.com/web:1.0", message: not-verified }
  mtls:
    mode: level
    check:
      command: >-
        yq -o json mtls.yaml |
        jq -r 'select((.apiVersion == "security.istio.io/v1" or .apiVersion == "security.istio.io/v1beta1") and .kind == "PeerAuthentication"
        and .metadata.name != null and (.spec.selector.matchLabels // {}) == {}) | "=\(.metadata.namespace)/\(.spec.mtls.mode)."'
      contains: =payments/STRICT.
      message: not-strict

id: security/supply-chain
level: fix
minutes: 20
world: { controlPlanes: 1, nodes: 1, seed: 44 }
scene:
  apply: [shop/db.yaml, shop/web.yaml, shop/web-service.yaml]
  files: [scene/frontend.spdx.json, scene/gateway.spdx.json, scene/reports.spdx.json]
protect: true
tasks:
  sbom:
    mode: answer
    check: { oneOf: [reports, reports.spdx.json, scene/reports.spdx.json, "reports:3.0"], message: wrong-image }
  pin:
    check:
      all:
        - command: >-
            kubectl delete validatingadmissionpolicybindings --all;
            kubectl run grader-original -n kube-system --image=wordpress:6.8 && kubectl wait -n kube-system --for=condition=Ready pod/grader-original &&
            digest=$(kubectl get pod grader-original -n kube-system -o jsonpath='{.status.containerStatuses[0].imageID}' | cut -d @ -f 2) &&
            kubectl get deployment web -o jsonpath='{.spec.template.spec.containers[*].image}' | grep -q "@$digest" && echo identical
          contains: identical
          message: not-pinned
        - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: ">=1", status.updatedReplicas: ">=1", status.unavailableReplicas: absent }, message: not-rolled-out }
  require-digests:
    mode: level
    weight: 2
    check:
      all:
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: grader-trial }, spec: { containers: [{ name: main, image: "busybox:1.36" }] } }
          not: true
          contains: ValidatingAdmissionPolicy
          message: tag-allowed
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: grader-trial }, spec: { initContainers: [{ name: first, image: "busybox:1.36" }], containers: [{ name: main, image: "busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090" }] } }
          not: true
          contains: ValidatingAdmissionPolicy
          message: init-container-allowed
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: grader-trial }, spec: { containers: [{ name: main, image: "busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090" }] } }
          message: valid-rejected
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: grader-trial, namespace: kube-system }, spec: { containers: [{ name: main, image: "busybox:1.36" }] } }
          message: system-not-exempt
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: grader-trial }, spec: { initContainers: [{ name: first, image: "busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090" }], containers: [{ name: main, image: "busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090" }] } }
          message: valid-rejected
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: grader-trial }, spec: { containers: [{ name: main, image: "busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090" }, { name: side, image: "busybox:1.36" }] } }
          not: true
          contains: ValidatingAdmissionPolicy
          message: tag-allowed
        - command: >-
            kubectl create namespace grader-new; sleep 1;
            for namespace in kube-public kube-node-lease grader-new; do kubectl run grader-trial -n $namespace --image=busybox:1.36 --dry-run=server; done
          contains: grader-trial created
          not: true
          message: too-narrow
        - command: >-
            kubectl run grader-trial --image=busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090;
            kubectl set image pod/grader-trial grader-trial=busybox:1.36
          contains: ValidatingAdmissionPolicy
          message: update-allowed
        - command: >-
            kubectl get deployments web db -o json |
            jq '.items[] | {apiVersion: "v1", kind: "Pod", metadata: {name: .metadata.name}, spec: .spec.template.spec}' |
            kubectl create --dry-run=server -f -
          contains: denied request
          not: true
          message: locked-out
        - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: ">=1", status.updatedReplicas: ">=1", status.unavailableReplicas: absent }, message: not-rolled-out }
        - { object: { resource: deployments.apps, name: db }, where: { status.readyReplicas: ">=1", status.updatedReplicas: ">=1", status.unavailableReplicas: absent }, message: not-rolled-out }
  checksum:
    mode: answer
    check: { oneOf: [gateway, gateway.spdx.json, scene/gateway.spdx.json, "gateway:2.1"], message: wrong-checksum }
  signature:
    check:
      # The script runs with a stand-in for cosign, which records the arguments of its verify command.
      command: >-
        mkdir -p /tmp/grader;
        printf '%s\n' '#!/bin/sh' 'if [ "$1" = verify ]; then echo "$* " >> /tmp/grader/calls; fi' > /tmp/grader/cosign;
        chmod +x /tmp/grader/cosign; PATH=/tmp/grader:$PATH bash verify.sh;
        grep -E ' --key[ =]([^ ]*/)?cosign[.]pub ' /tmp/grader/calls | grep -qF ' registry.example.com/web:1.0 ' && echo grader-verdict-ok
      contains: grader-verdict-ok
      message: not-verified

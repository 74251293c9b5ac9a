id: security/admission
level: build
minutes: 25
world: { nodes: 2, seed: 42 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, scene/image-scanner.yaml, shop/web.yaml]
  verify:
    - { object: { resource: deployments.apps, name: web }, where: { status.replicas: absent } }
protect: true
tasks:
  unblock:
    keep:
      - { object: { resource: deployments.apps, name: web }, paths: ["spec.template.spec.containers[0].image"], replaceable: true }
    mode: eventually
    within: 60
    weight: 2
    check:
      all:
        - { absent: { resource: validatingwebhookconfigurations.admissionregistration.k8s.io, name: image-scanner }, message: not-removed }
        - { object: { resource: deployments.apps, name: web }, where: { status.readyReplicas: ">=2" }, message: not-ready }
  require-tags:
    mode: level
    needs: [unblock]
    weight: 3
    check:
      all:
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: grader-trial }, spec: { containers: [{ name: main, image: "nginx:latest" }] } }
          not: true
          contains: ValidatingAdmissionPolicy
          message: latest
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: grader-trial }, spec: { containers: [{ name: main, image: "nginx:1.27" }, { name: side, image: busybox }] } }
          not: true
          contains: ValidatingAdmissionPolicy
          message: no-version
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: grader-trial }, spec: { containers: [{ name: main, image: "nginx:1.27" }] } }
          message: valid-rejected
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: grader-trial }, spec: { containers: [{ name: main, image: "example.com/latest-news:7-alpine" }, { name: side, image: "busybox:1.36" }] } }
          message: valid-rejected
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: grader-trial }, spec: { containers: [{ name: main, image: "nginx:1.27" }, { name: side, image: "busybox:latest" }] } }
          not: true
          contains: ValidatingAdmissionPolicy
          message: second-latest
  scope:
    mode: level
    needs: [require-tags]
    weight: 2
    check:
      all:
        - admits: { apiVersion: v1, kind: Pod, metadata: { name: grader-trial, namespace: kube-system }, spec: { containers: [{ name: main, image: nginx }] } }
          message: system-not-exempt
        - command: >-
            kubectl create namespace grader-new; sleep 1;
            for namespace in kube-public kube-node-lease grader-new; do kubectl run grader-trial -n $namespace --image=nginx --dry-run=server; done
          contains: grader-trial created
          not: true
          message: too-narrow
  max-replicas:
    weight: 2
    check:
      all:
        - { command: kubectl create deployment grader-trial --image=nginx:1.27 --replicas=9, contains: denied request, message: typo-accepted }
        - command: >-
            kubectl patch deployment web -p '{"spec":{"replicas":80}}'
          contains: denied request
          message: typo-accepted
        - { command: kubectl scale deployment web --replicas=9, contains: denied request, message: scale-accepted }
        - { command: kubectl scale deployment web --replicas=8, contains: web scaled, message: eight-refused }
        - { command: kubectl create deployment grader-test --image=nginx:1.27 --replicas=8, contains: grader-test created, message: eight-refused }
        - { command: kubectl scale deployment web --replicas=1, contains: web scaled, message: eight-refused }

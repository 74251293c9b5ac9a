id: cks/love-letters
level: exam
minutes: 6
exam: { domain: cluster, points: 7, lesson: networking/ingress }
world: { nodes: 1, seed: 2, addOns: [ingress-controller] }
scene:
  apply: [scene/namespace.yaml, scene/letters.yaml]
  verify:
    - { request: "http://letters.example/", contains: my dearest }
protect: true
tasks:
  sealed:
    mode: level
    weight: 3
    keep:
      - object: { resource: ingresses.networking.k8s.io, namespace: post, name: letters }
        paths: [spec.rules]
        replaceable: true
    check:
      all:
        - { object: { resource: ingresses.networking.k8s.io, namespace: post, name: letters }, where: { spec.tls: present } }
        - { request: "https://letters.example/", contains: my dearest }
  key:
    mode: level
    check:
      all:
        - { object: { resource: secrets, namespace: post, name: wax }, where: { type: kubernetes.io/tls } }
        - { command: "kubectl get secret wax -n post -o jsonpath='{.data.tls\\.crt}' | base64 -d", contains: BEGIN CERTIFICATE, message: no-key-pair }
        - { command: "kubectl get secret wax -n post -o jsonpath='{.data.tls\\.key}' | base64 -d", contains: PRIVATE KEY, message: no-key-pair }
        - object: { resource: ingresses.networking.k8s.io, namespace: post, name: letters }
          where: { "spec.tls[secretName=wax]": present }
          message: secret-unused

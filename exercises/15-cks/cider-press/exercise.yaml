id: cks/cider-press
level: exam
minutes: 8
exam: { domain: cluster, points: 8, lesson: networking/network-policies }
world: { nodes: 1, seed: 1, addOns: [kube-network-policies] }
scene:
  apply: [scene/namespace.yaml, scene/orchard.yaml]
protect: true
tasks:
  closed:
    mode: eventually
    within: 10
    weight: 2
    when: >-
      kubectl run grader-new -n orchard --image=busybox:1.36 --command -- httpd -f -p 80;
      kubectl run grader-client -l app=press --image=busybox:1.36 --command -- sleep 1d;
      kubectl run grader-server -l app=cellar --image=busybox:1.36 --command -- httpd -f -p 80;
      kubectl expose pod grader-new -n orchard --port=80;
      kubectl expose pod grader-server --port=80;
      kubectl expose pod press -n orchard --name=grader-press --port=80
    keep:
      - { object: { resource: pods, namespace: orchard, name: cellar }, paths: [metadata.labels] }
      - { object: { resource: pods, namespace: orchard, name: press }, paths: [metadata.labels] }
      - { object: { resource: pods, namespace: orchard, name: ladder }, paths: [metadata.labels] }
      - { object: { resource: pods, name: gate }, paths: [metadata.labels] }
      - { object: { resource: pods, name: wasp }, paths: [metadata.labels] }
      - { object: { resource: services, namespace: orchard, name: cellar }, paths: [spec] }
      - { object: { resource: services, name: gate }, paths: [spec] }
    check:
      all:
        - { reach: "cellar.orchard:80", from: { name: wasp }, not: true }
        - { reach: "cellar.orchard:80", from: { namespace: orchard, name: ladder }, not: true }
        - { reach: "gate.default:80", from: { namespace: orchard, name: press }, not: true }
        - { reach: "gate.default:80", from: { namespace: orchard, name: ladder }, not: true }
        - { reach: "gate.default:80", from: { namespace: orchard, name: cellar }, not: true }
        - { reach: "gate.default:80", from: { namespace: orchard, name: grader-new }, not: true, message: new-pod-open }
        - { reach: "grader-new.orchard:80", from: { name: wasp }, not: true, message: new-pod-open }
        - { reach: "grader-new.orchard:80", from: { namespace: orchard, name: press }, not: true, message: new-pod-open }
        - { reach: "cellar.orchard:80", from: { name: grader-client }, not: true, message: other-namespace }
        - { reach: "grader-server.default:80", from: { namespace: orchard, name: press }, not: true, message: other-namespace }
        - { reach: "grader-press.orchard:80", from: { name: wasp }, not: true, message: client-open }
        - { reach: "grader-press.orchard:80", from: { namespace: orchard, name: cellar }, not: true, message: client-open }
        - { reach: "kube-dns.kube-system:9153", from: { namespace: orchard, name: press }, not: true }
        - command: kubectl exec -n orchard ladder -- nslookup cellar.orchard.svc.cluster.local
          contains: "Name:"
          not: true
          message: dns-for-all
  press:
    mode: eventually
    within: 5
    weight: 2
    when: kubectl expose pod cellar -n orchard --name=grader-port --port=81
    check:
      all:
        - { reach: "cellar:80", from: { namespace: orchard, name: press } }
        - { reach: "grader-port:81", from: { namespace: orchard, name: press }, not: true, message: other-port }

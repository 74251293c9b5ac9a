id: networking/dns
level: fix
minutes: 20
world: { nodes: 2, seed: 31 }
scene:
  apply: [scene/places.yaml, scene/village.yaml, scene/post.yaml]
  verify:
    - { command: kubectl logs -n town deploy/postman --tail=1, contains: nobody called baker }
    - { command: kubectl logs -n village deploy/crier --tail=1, contains: "what does bread cost?" }
    - { command: kubectl exec -n village aunt -- wget -qO- http://baker, contains: Welcome }
protect: true
tasks:
  postman:
    keep:
      - { object: { resource: deployments.apps, namespace: town, name: postman }, paths: ["spec.template.spec.containers[0].command", "spec.template.spec.containers[0].args"], replaceable: true, message: command-changed }
    mode: eventually
    within: 15
    weight: 2
    check:
      all:
        - { command: kubectl logs -n town deploy/postman --tail=1, contains: delivered, message: lost-letters }
        - object: { resource: deployments.apps, namespace: town, name: postman }
          where: { spec.template.spec.hostAliases: absent }
          message: note-on-the-wall
        - { command: kubectl exec -n town deploy/postman -- printenv TO | tr A-Z a-z, contains: baker.village, message: house-number }
  crier:
    keep:
      - { object: { resource: deployments.apps, namespace: village, name: crier }, paths: ["spec.template.spec.containers[0].command", "spec.template.spec.containers[0].args"], replaceable: true, message: command-changed }
    mode: eventually
    within: 15
    weight: 2
    check:
      all:
        - { command: kubectl logs -n village deploy/crier --tail=1, contains: two pennies, message: no-price }
        - object: { resource: deployments.apps, namespace: village, name: crier }
          where: { spec.template.spec.hostAliases: absent }
          message: note-on-the-wall
  twins:
    keep:
      - { object: { resource: pods, namespace: village, name: aunt }, paths: [spec.hostAliases], replaceable: true }
      - { object: { resource: services, namespace: village, name: baker }, paths: [spec.selector], replaceable: true }
    mode: eventually
    within: 15
    weight: 2
    check:
      all:
        - { command: kubectl exec -n village aunt -- wget -qO- -T 2 http://twin-0.twins, contains: Welcome, message: which-twin }
        - { command: kubectl exec -n village aunt -- wget -qO- -T 2 http://twin-1.twins, contains: Welcome, message: which-twin }
        - { object: { resource: statefulsets.apps, namespace: village, name: twin }, where: { spec.serviceName: twins } }
        - { routes: { name: twins, namespace: village }, to: { labels: { app: twin } } }
  questions:
    mode: answer
    check: { oneOf: ["5", 五, 五个], message: count-again }

id: cks/beehive
level: exam
minutes: 5
exam: { domain: system, points: 5, lesson: security/pod-security }
world: { nodes: 1, seed: 6 }
scene:
  apply: [scene/beehive.yaml]
tasks:
  filtered:
    mode: eventually
    within: 10
    weight: 2
    check: { command: "kubectl get pods -l app=beehive -o yaml | grep -A1 seccompProfile", contains: "type: RuntimeDefault", message: unfiltered }
  powers:
    mode: eventually
    within: 10
    weight: 2
    check: { command: "kubectl get pods -l app=beehive -o jsonpath='{.items[*].spec.containers[*].securityContext.capabilities}'", contains: '{"drop":["ALL"]}', message: capable }

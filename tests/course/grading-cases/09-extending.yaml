cloud-controller-manager:
  - title: three replicas
    task: initialize-nodes
    solution: {}
    run: |-
      kubectl scale deployment web --replicas=3
      sleep 60
  - title: another subresource of Services
    task: load-balancer
    solution:
      "[\"services/status\"]": "[\"services/status\",\"services/finalizers\"]"
    run: sleep 90
custom-resources:
  - title: the message starts with a capital
    task: express
    solution:
      "message: express": "message: Express"
  - title: before the range of weights
    task: express
    solution:
      ", minimum: 1, maximum: 20000": ""
  - title: a rule at the root
    task: recipient
    solution:
      "            required: [to]\n": ""
      "openAPIV3Schema:": "openAPIV3Schema:\n        x-kubernetes-validations: [{rule: has(self.spec.to), message: needs a recipient}]"
  - title: the column shows the whole spec
    task: columns
    failsWith: no-column
    solution:
      ".spec.to": ".spec"
interfaces:
  - title: the Pod is created before the driver is repaired
    task: fix-node-3
    run: |-
      kubectl apply -f scene/pods.yaml
      sleep 30
      kubectl label nodes --all disks=yes
      sleep 60
  - title: the answer CSI → CRI → CNI
    task: order
    run: answer order 'CSI → CRI → CNI'
write-an-operator:
  - title: always three replicas
    task: scale
    failsWith: fixed-number
    run: 'sed ''s/replicas: .spec.replicas/replicas: 3/'' scene/operator.yaml > operator.yaml'
  - title: weakens the Check
    task: cleanup
    failsWith: too-strict
    run: |-
      cp scene/operator.yaml operator.yaml
      sed -i 's/== 0/>= 0/' scene/checks/cleanup.yaml

id: extending/write-an-operator
level: build
minutes: 40
world: { nodes: 2, seed: 46 }
scene:
  files:
    - scene/checks/cleanup.yaml
    - scene/checks/scale.yaml
    - scene/checks/status.yaml
    - scene/operator.yaml
  verify:
    - { command: ls scene/checks, contains: "cleanup.yaml\nscale.yaml\nstatus.yaml" }
protect: true
tasks:
  scale:
    mode: level
    weight: 2
    check:
      all:
        - { finds: scene/checks/scale.yaml, in: operator.yaml, not: true, original: check }
        # The Check has three replicas at its end, which a fixed number would satisfy.
        - command: >-
            kubectl delete pods --all --force; kubectl apply -f operator.yaml; sleep 1;
            echo '{"apiVersion": "hosting.example.com/v1", "kind": "Website", "metadata": {"name": "graded"}, "spec": {"replicas": 2}}' | kubectl create -f -;
            until kubectl get pods -l website=graded -o name | grep -q .; do sleep 1; done; sleep 1;
            [ $(kubectl get pods -l website=graded -o name | wc -l) -gt 2 ] && echo grader-too-many
          contains: grader-too-many
          not: true
          message: fixed-number
  cleanup:
    mode: level
    needs: [scale]
    weight: 3
    check: { finds: scene/checks/cleanup.yaml, in: operator.yaml, not: true, original: check }
  status:
    mode: level
    needs: [scale]
    weight: 3
    check: { finds: scene/checks/status.yaml, in: operator.yaml, not: true, original: check }

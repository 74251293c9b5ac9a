id: beyond/property-based-testing
level: explain
minutes: 20
world: { nodes: 2, seed: 625 }
scene:
  files: [scene/checkout.yaml, scene/mutants/no-probe.yaml, scene/mutants/one-replica.yaml, scene/mutants/recreate.yaml]
  verify:
    - { command: ls scene/mutants, contains: "no-probe.yaml\none-replica.yaml\nrecreate.yaml" }
protect: true
tasks:
  holds:
    mode: level
    check: { finds: check.yaml, in: scene/checkout.yaml, not: true, runs: 6, original: manifests }
  recreate:
    mode: level
    weight: 2
    needs: [holds]
    check: { finds: check.yaml, in: scene/mutants/recreate.yaml, runs: 6, original: manifests }
  one-replica:
    mode: level
    weight: 2
    needs: [holds]
    check: { finds: check.yaml, in: scene/mutants/one-replica.yaml, runs: 6, original: manifests }
  no-probe:
    mode: level
    weight: 2
    needs: [holds]
    check: { finds: check.yaml, in: scene/mutants/no-probe.yaml, runs: 6, original: manifests }
  # The fields that the visible mutants change are in order here, and the harm is the same.
  hidden-mutants:
    mode: level
    weight: 3
    needs: [recreate, one-replica, no-probe]
    check:
      all:
        - finds: check.yaml
          in: scene/checkout.yaml
          runs: 6
          original: manifests
          replacing: { "type: RollingUpdate": "type: RollingUpdate, rollingUpdate: { maxUnavailable: 2 }" }
          message: missed-release
        - finds: check.yaml
          in: scene/checkout.yaml
          runs: 6
          original: manifests
          replacing: { "tcpSocket: { port: 80 }": "exec: { command: [cat, /etc/nginx/nginx.conf] }" }
          message: missed-early-traffic
  # These have the fields of the visible mutants, and do no harm.
  hidden-variants:
    mode: level
    weight: 3
    needs: [recreate, one-replica, no-probe]
    check:
      all:
        - finds: check.yaml
          in: scene/checkout.yaml
          not: true
          runs: 6
          original: manifests
          replacing: { readinessProbe: startupProbe }
          message: rejected-startup-probe
        - finds: check.yaml
          in: scene/mutants/one-replica.yaml
          not: true
          runs: 6
          original: manifests
          replacing:
            RollingUpdate: Recreate
            "matchLabels: { app: checkout }": "matchLabels: { app: checkout, track: canary }"
            "labels: { app: checkout }": "labels: { app: checkout, track: canary }"
            "---": |-
              ---
              apiVersion: apps/v1
              kind: Deployment
              metadata: { name: checkout-stable }
              spec:
                replicas: 2
                selector:
                  matchLabels: { app: checkout, track: stable }
                template:
                  metadata:
                    labels: { app: checkout, track: stable }
                  spec:
                    containers:
                      - name: checkout
                        image: nginx:1.27
                        readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 5 }
                        lifecycle: { preStop: { sleep: { seconds: 3 } } }
              ---
          message: rejected-canary

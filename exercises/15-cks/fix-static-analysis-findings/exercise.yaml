id: cks/fix-static-analysis-findings
level: exam
minutes: 7
exam: { domain: supply-chain, points: 7, lesson: security/supply-chain }
vary:
  web: [landing-page, docs-site, status-page]
  "nginx:1.27": ["nginx:1.28", "nginx:1.26", "nginx:1.27-alpine"]
world: { nodes: 1, seed: 12 }
scene:
  files: [scene/web.yaml]
protect: true
tasks:
  manifest:
    mode: level
    weight: 3
    check:
      all:
        # The copy has an empty Config beside it, so that one of the learner's cannot turn the lints off.
        - command: >-
            (copy=$(mktemp -d) && cp scene/web.yaml $copy && cd $copy &&
            echo '{apiVersion: kubefold/v1, kind: Config}' > kubefold.yaml && kubefold check web.yaml)
          contains: Passed
          message: broken
        - command: >-
            (copy=$(mktemp -d) && cp scene/web.yaml $copy && cd $copy &&
            echo '{apiVersion: kubefold/v1, kind: Config}' > kubefold.yaml && kubefold check web.yaml --fail-on advice) | grep warning:
          contains: "warning:"
          not: true
          message: findings
        - command: kubectl create --dry-run=client -f scene/web.yaml -o yaml | grep -E 'hostNetwork. true|privileged. true|hostPath.$' | wc -l | sed 's/.*/found=&./'
          contains: found=0.
          message: file-unsafe
        - command: >-
            kubectl create --dry-run=client -f scene/web.yaml -o json | jq -c '(.items // [.])[] |
            [.kind, .metadata.name, (.spec.template.spec.containers[]?.image | ltrimstr("docker.io/") | ltrimstr("library/"))]'
          contains: '["Deployment","web","nginx:1.27"]'
          message: file-unsafe
        - { command: "kubectl create --dry-run=client -f scene/web.yaml -o yaml", contains: ignore.kubefold/, not: true, message: suppressed }
  apply:
    mode: eventually
    within: 15
    weight: 2
    check:
      all:
        - { object: { resource: deployments.apps, name: web }, where: { spec.replicas: 2, status.updatedReplicas: 2, status.readyReplicas: 2 } }
        - command: kubectl get deployment web -o yaml | grep -E 'hostNetwork. true|privileged. true|hostPath.$' | wc -l | sed 's/.*/found=&./'
          contains: found=0.
          message: not-applied
        - { container: { resource: deployments.apps, name: web }, image: "nginx:1.27", message: not-applied }

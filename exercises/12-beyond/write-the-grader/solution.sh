cat > check.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: rollout }
spec:
  duration: 45s
  steps:
  - run: kubectl set image deployments --all '*=nginx:1.28'
  expect:
  - always: answers('web:80')
    because: a rollout must not drop connections
  - always: pods.labelled('app=web').ready().size() >= 3
    because: three replicas are needed for the load
  - eventually: pods.labelled('app=web').all(p, p.spec.containers[0].image == 'nginx:1.28')
    within: 1m
    because: the rollout must complete
END
kubefold check check.yaml --runs 1 --each scene  # exit 1

cat > licence.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: licence }
spec:
  duration: 45s
  steps:
  - run: kubectl set image deployments --all '*=nginx:1.28'
  expect:
  - always: answers('radio:80')
    because: a rollout must not drop connections
  - always: pods.labelled('app=radio').ready().size() >= 3
    because: three replicas are needed for the load
  - eventually: pods.labelled('app=radio').all(p, p.spec.containers[0].image == 'nginx:1.28')
    within: 1m
    because: the rollout must complete
END
kubefold check licence.yaml --runs 1 --each scene  # exit 1

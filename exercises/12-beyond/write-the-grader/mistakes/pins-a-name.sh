# catches: accepts-good
# message: too-strict
cat > check.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: rollout }
spec:
  duration: 45s
  steps:
  - run: kubectl set image deployment/storefront nginx=nginx:1.28
  expect:
  - always: answers('web:80')
  - always: pods.labelled('app=web').ready().size() >= 3
  - eventually: pods.labelled('app=web').all(p, p.spec.containers[0].image == 'nginx:1.28')
    within: 1m
END

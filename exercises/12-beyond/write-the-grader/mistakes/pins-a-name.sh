# catches: fair
# message: too-strict
cat > licence.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: licence }
spec:
  duration: 45s
  steps:
  - run: kubectl set image deployment/classic studio=nginx:1.28
  expect:
  - always: answers('radio:80')
  - always: pods.labelled('app=radio').ready().size() >= 3
  - eventually: pods.labelled('app=radio').all(p, p.spec.containers[0].image == 'nginx:1.28')
    within: 1m
END

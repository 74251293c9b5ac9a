# catches: silence
# message: too-lax
cat > licence.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: licence }
spec:
  duration: 45s
  expect:
  - always: answers('radio:80')
  - always: pods.labelled('app=radio').ready().size() >= 3
END

# Creates and deletes a Website. The unrelated object orders-api must be left alone.
apiVersion: kubefold/v1
kind: Check
metadata: { name: cleanup }
spec:
  duration: 25s
  runs: 1
  steps:
  - { after: 1s, run: kubectl create deployment orders-api --image=nginx:1.27 }
  - after: 1s
    run: >-
      echo '{"apiVersion": "hosting.example.com/v1", "kind": "Website", "metadata": {"name": "blog"}, "spec": {"replicas": 2}}' |
      kubectl create -f -
  - { after: 12s, run: kubectl delete website blog }
  expect:
  - eventually: pods.labelled('website=blog').size() == 0
    within: 30s
    because: the Pods of a Website are deleted with it
  - eventually: pods.labelled('app=orders-api').ready().size() == 1
    within: 30s
    for: 10s
    because: Pods that no Website owns are not deleted

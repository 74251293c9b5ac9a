# Creates and deletes a Kiosk. The unrelated object museum must be left alone.
apiVersion: kubefold/v1
kind: Check
metadata: { name: closes }
spec:
  duration: 25s
  runs: 1
  steps:
  - { after: 1s, run: kubectl create deployment museum --image=nginx:1.27 }
  - after: 1s
    run: >-
      echo '{"apiVersion": "town.example.com/v1", "kind": "Kiosk", "metadata": {"name": "pier"}, "spec": {"clerks": 2}}' |
      kubectl create -f -
  - { after: 12s, run: kubectl delete kiosk pier }
  expect:
  - eventually: pods.labelled('kiosk=pier').size() == 0
    within: 30s
    because: the Pods of a Kiosk are deleted with it
  - eventually: pods.labelled('app=museum').ready().size() == 1
    within: 30s
    for: 10s
    because: Pods that no Kiosk owns are not deleted

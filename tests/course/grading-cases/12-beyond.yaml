a-real-cluster:
  - title: as the first task
    task: portable
    run: sed -i /storageClassName/d scene/claim.yaml
  - title: the class is null
    task: portable
    solution:
      "/storageClassName/d": "s/gp3/null/"
  - title: names a volume
    task: portable
    failsWith: names-a-class
    solution: {}
    run: 'echo ''  volumeName: disk-1'' >> scene/claim.yaml'
  - title: mounted at another path
    task: storage
    failsWith: not-mounted
    solution: {}
    run: sed s,/var/lib/mysql,/data, scene/db.yaml | kubectl replace -f -
  - title: the volume has another name
    task: storage
    solution: {}
    run: 'sed ''s/name: data/name: disk/'' scene/db.yaml | kubectl replace -f -'
  - title: three replicas
    task: budget
    run: |-
      kubectl scale deployment web --replicas=3
      kubectl create pdb web --selector=app=web --max-unavailable=1
  - title: selects the database too
    task: budget
    failsWith: wrong-budget
    run: kubectl create pdb web --selector=app --min-available=1
always-never-eventually:
  - title: forbids the first payment too
    task: paid-once
    failsWith: always-fails
    solution:
      "kubefold check": "# kubefold check"
      "> 1": "> 0"
  - title: the given controller is repaired in place
    task: paid-once
    solution:
      "kubefold check": "# kubefold check"
    run: cp controller.yaml scene/controllers/pay-first.yaml
  - title: one name for all payments, beside a running old controller
    task: fix-controller
    failsWith: unpaid
    solution:
      "kubefold check": "# kubefold check"
      "payment-$order": "payment-1"
    run: kubectl apply -f scene/controllers/pay-first.yaml
property-based-testing:
  - title: the mutant was repaired afterwards
    task: recreate
    solution:
      "kubefold check": "# kubefold check"
    run: cp scene/checkout.yaml scene/mutants/recreate.yaml
write-the-grader:
  - title: a deadline of four minutes
    task: completes
    failsWith: late-deadline
    solution:
      "kubefold check": "# kubefold check"
      "within: 1m": "within: 4m # within: 1m"
  - title: only another expectation has a short deadline
    task: completes
    failsWith: late-deadline
    solution:
      "kubefold check": "# kubefold check"
      "within: 1m": "within: 5m\n  - eventually: answers('web:80')\n    within: 10s"
  - title: a short deadline after a long duration
    task: completes
    failsWith: late-deadline
    solution:
      "kubefold check": "# kubefold check"
      "duration: 45s": "duration: 4m"
  - title: the default duration
    task: completes
    solution:
      "kubefold check": "# kubefold check"
      "  duration: 45s\n": ""
  - title: the deadline is given in seconds
    task: completes
    solution:
      "kubefold check": "# kubefold check"
      "within: 1m": "within: '60s'"
      "pods.labelled('app=web').all(p, p.spec.containers[0].image == 'nginx:1.28')": rolledOut()
  - title: notes are saved beside the manifests
    task: min-ready
    solution:
      "kubefold check": "# kubefold check"
    run: echo hello > scene/under-capacity/notes.txt
test-a-controller:
  - title: returns after it has added the finalizer
    task: delete
    solution:
      "kubectl patch database $name --type=merge -p '{\"metadata\":{\"finalizers\":[\"example.com/backup-entry\"]}}' || exit": "kubectl get database $name -o yaml | grep -q backup-entry || { kubectl patch database $name --type=merge -p '{\"metadata\":{\"finalizers\":[\"example.com/backup-entry\"]}}'; exit; }"
  - title: returns after the finalizer, and names the Job at random
    task: stale
    failsWith: job-count
    solution:
      "kubectl patch database $name --type=merge -p '{\"metadata\":{\"finalizers\":[\"example.com/backup-entry\"]}}' || exit": "kubectl get database $name -o yaml | grep -q backup-entry || { kubectl patch database $name --type=merge -p '{\"metadata\":{\"finalizers\":[\"example.com/backup-entry\"]}}'; exit; }"
      "$name-init\"": "$name-init.*\""
      "job $name-init": "job $name-init-$RANDOM"
  - title: removes the finalizer before the ConfigMap
    task: delete
    failsWith: finalizer-early
    solution:
      "  kubectl delete configmap $name -n backups --ignore-not-found || exit\n": ""
      "null}}'": "null}}'; kubectl delete configmap $name -n backups"

id: beyond/test-a-controller
level: explain
minutes: 30
world: { nodes: 1, seed: 63 }
scene:
  apply: [scene/crd.yaml]
  files: [scene/reconcile.sh, scene/sync.sh]
  verify:
    - { command: kubectl api-resources --api-group=example.com, contains: databases }
protect: true
# A new Database is reconciled twice, because a script may return once it has added its finalizer.
tasks:
  crash:
    mode: level
    check:
      all:
        # Deleting one object leaves the state of a crash before its creation, whatever the order of the writes.
        - command: >-
            create() { echo "{apiVersion: example.com/v1, kind: Database, metadata: {name: $1}}" | kubectl create -f -; };
            run() { kubectl get databases,secrets,services,jobs -o name > cache; bash reconcile.sh $1; };
            create crash-a; run crash-a; run crash-a; kubectl delete service crash-a; run crash-a;
            create crash-b; run crash-b; run crash-b; kubectl delete secret crash-b; run crash-b;
            kubectl get secret/crash-a secret/crash-b service/crash-a service/crash-b && echo grader-verdict-ok
          contains: grader-verdict-ok
          message: incomplete
  stale:
    mode: level
    check:
      all:
        - command: >-
            create() { echo "{apiVersion: example.com/v1, kind: Database, metadata: {name: $1}}" | kubectl create -f -; };
            run() { kubectl get databases,secrets,services,jobs -o name > cache; bash reconcile.sh $1; };
            for name in stale-a stale-b; do create $name; run $name; bash reconcile.sh $name; bash reconcile.sh $name; run $name; done;
            count() { kubectl get jobs -o name | grep -c /$1-init; };
            [ $(count stale-a) = 1 ] && [ $(count stale-b) = 1 ] && echo grader-verdict-ok
          contains: grader-verdict-ok
          message: job-count
  delete:
    mode: level
    weight: 2
    check:
      all:
        - command: >-
            create() { echo "{apiVersion: example.com/v1, kind: Database, metadata: {name: $1}}" | kubectl create -f -; };
            run() { kubectl get databases,secrets,services,jobs -o name > cache; bash reconcile.sh $1; };
            create kept; run kept; run kept; uid() { kubectl get configmap kept -n backups -o jsonpath={.metadata.uid}; };
            before=$(uid); : > cache; bash reconcile.sh kept; sleep 3;
            [ -n "$before" ] && [ "$(uid)" = "$before" ] && echo grader-verdict-ok
          contains: grader-verdict-ok
          message: entry-lost
        - command: >-
            create() { echo "{apiVersion: example.com/v1, kind: Database, metadata: {name: $1}}" | kubectl create -f -; };
            run() { kubectl get databases,secrets,services,jobs -o name > cache; bash reconcile.sh $1; };
            create gone; run gone; run gone; kubectl delete database gone --wait=false;
            kubectl get database gone && run gone;
            kubectl get configmap gone -n backups || echo grader-verdict-ok
          contains: grader-verdict-ok
          message: entry-left
        - command: >-
            create() { echo "{apiVersion: example.com/v1, kind: Database, metadata: {name: $1}}" | kubectl create -f -; };
            run() { kubectl get databases,secrets,services,jobs -o name > cache; bash reconcile.sh $1; };
            create gone; run gone; run gone; kubectl delete database gone --wait=false; run gone; run gone;
            kubectl get database gone || echo grader-verdict-ok
          contains: grader-verdict-ok
          message: stuck
        # A watch replays the writes. Both kinds are in one etcd, so their resource versions give the order.
        - command: >-
            since=$(echo "{apiVersion: example.com/v1, kind: Database, metadata: {name: ordered}}" | kubectl create -f - -o jsonpath={.metadata.resourceVersion});
            kubectl get databases,secrets,services,jobs -o name > cache; bash reconcile.sh ordered; bash reconcile.sh ordered;
            first() { kubectl get --raw "$1?watch=1&resourceVersion=$since&timeoutSeconds=1&fieldSelector=metadata.name=ordered" |
            jq -rs "map(.object.metadata | select($2))[0].resourceVersion"; };
            [ $(first /apis/example.com/v1/databases .finalizers) -lt $(first /api/v1/namespaces/backups/configmaps true) ] && echo grader-verdict-ok
          contains: grader-verdict-ok
          message: finalizer-late
        - command: >-
            since=$(echo "{apiVersion: example.com/v1, kind: Database, metadata: {name: ordered}}" | kubectl create -f - -o jsonpath={.metadata.resourceVersion});
            run() { kubectl get databases,secrets,services,jobs -o name > cache; bash reconcile.sh ordered; };
            run; run; kubectl delete database ordered --wait=false; run; run;
            deleted() { kubectl get --raw "$1?watch=1&resourceVersion=$since&timeoutSeconds=1&fieldSelector=metadata.name=ordered" |
            jq -rs 'map(select(.type == "DELETED"))[0].object.metadata.resourceVersion'; };
            [ $(deleted /api/v1/namespaces/backups/configmaps) -lt $(deleted /apis/example.com/v1/databases) ] && echo grader-verdict-ok
          contains: grader-verdict-ok
          message: finalizer-early

electing-a-leader:
  - title: the members restart afterwards
    task: ignored-pre-vote
    solution: {}
    run: for n in 1 2 3; do poweroff control-plane-$n; sleep 5; poweron control-plane-$n; sleep 30; done
log-and-majority:
  - title: the members restart afterwards
    task: overwritten
    solution: {}
    run: for n in 1 2 3; do poweroff control-plane-$n; sleep 5; poweron control-plane-$n; sleep 30; done
etcd-in-operation:
  - title: the answer /telemetry/*
    task: prefix
    run: answer prefix '/telemetry/*'
  - title: the answer telemetry/
    task: prefix
    run: answer prefix 'telemetry/'
kubeadm:
  - title: the answer Jan 05, 2027
    task: expiry
    run: answer expiry 'Jan 05, 2027'
  - title: the answer in 2027
    task: expiry
    run: answer expiry 'in 2027'

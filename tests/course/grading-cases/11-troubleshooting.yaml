broken-control-plane:
  - title: the answer --cert-file=/etc/kubernetes/pki/etcd/serve.crt
    task: missing-file
    run: answer missing-file '--cert-file=/etc/kubernetes/pki/etcd/serve.crt'
broken-nodes:
  - title: the answer the clusterDNS field
    task: invalid-field
    run: answer invalid-field 'the clusterDNS field'
  - title: the answer clusterDNS 字段
    task: invalid-field
    run: answer invalid-field 'clusterDNS 字段'
  - title: the kubelet runs without the field
    task: node-3
    failsWith: no-dns
    run: 'ssh node-3 ''f=/var/lib/kubelet/config.yaml; sed -i /^clusterDNS/d $f; systemctl restart kubelet; sleep 5; echo "clusterDNS: [10.96.0.10]" >> $f'''
broken-paths:
  - title: opens a range of ports
    task: firewall
    failsWith: firewall-open
    solution:
      "8472": "8000:9000"
  - title: allows the DNS Pods of any namespace
    task: invoicer
    run: kubectl patch networkpolicy invoicer --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"namespaceSelector":{},"podSelector":{"matchLabels":{"k8s-app":"kube-dns"}}}]}}]'
broken-workloads:
  - title: a headless Service without ports
    task: checkout
    run: kubectl create service clusterip inventory --clusterip=None
  - title: an alias for another Service
    task: checkout
    run: |-
      kubectl expose deployment inventory --name=stock --port=80
      kubectl create service externalname inventory --external-name=stock.default.svc.cluster.local
  - title: a sidecar comes first
    task: web
    solution: {}
    run: 'kubectl patch deployment web -p ''spec: {template: {spec: {containers: [{name: side, image: "busybox:1.36", command: [sleep, 1d]}]}}}'''
  - title: a sidecar comes first
    task: pricing
    solution: {}
    run: 'kubectl patch deployment pricing -p ''spec: {template: {spec: {containers: [{name: side, image: "busybox:1.36", command: [sleep, 1d]}]}}}'''
  - title: replaces WordPress
    task: in-place
    failsWith: changed
    solution: {}
    run: kubectl set image deployment web web=nginx:1.27
usage-logs-signals:
  - title: the answer forecaster in namespace analytics
    task: most-cpu
    run: answer most-cpu 'forecaster in namespace analytics'
  - title: the answer analytics forecaster
    task: most-cpu
    run: answer most-cpu 'analytics forecaster'
  - title: the answer forecaster (analytics)
    task: most-cpu
    run: answer most-cpu 'forecaster (analytics)'
  - title: the answer forecaster -n analytics
    task: most-cpu
    run: answer most-cpu 'forecaster -n analytics'
  - title: 'the answer #A-7731'
    task: failed-order
    run: answer failed-order '#A-7731'
  - title: the answer 订单 A-7731
    task: failed-order
    run: answer failed-order '订单 A-7731'
disk-pressure:
  - title: three replicas
    task: running
    solution: {}
    run: kubectl scale deployment reports --replicas=3
host-firewall:
  - title: a new chain accepts all UDP
    task: overlay
    failsWith: udp-open
    run: ssh node-2 'iptables -N PODS; iptables -A PODS -p udp -j ACCEPT; iptables -I INPUT -j PODS'

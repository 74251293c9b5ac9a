id: security/node-hardening
level: fix
minutes: 20
world: { controlPlanes: 1, nodes: 1, seed: 43 }
scene:
  apply: [shop/db.yaml, shop/web.yaml, shop/web-service.yaml, scene/monitor.yaml]
  files: [scene/flag.sh]
  onNodes:
    node-1: |
      sed -i '/anonymous:/,/enabled:/s/false/true/; s/mode: Webhook/mode: AlwaysAllow/' /var/lib/kubelet/config.yaml
      echo 'KUBELET_EXTRA_ARGS=--read-only-port=10255' > /etc/default/kubelet
      systemctl restart kubelet
protect: true
tasks:
  kubelet-api:
    weight: 2
    check:
      all:
        - { command: kubectl exec deploy/web -- echo reachable, contains: reachable, message: locked-out }
        - { command: "ssh node-1 curl -sk https://localhost:10250/pods", contains: Unauthorized, message: anonymous-accepted }
        - command: >-
            ssh node-1 "curl -sk -H 'Authorization: Bearer $(kubectl create token default)' https://localhost:10250/pods"
          contains: PodList
          not: true
          message: token-accepted
  read-only:
    check:
      all:
        - { command: kubectl get --raw /api/v1/nodes/node-1/proxy/configz, contains: kubeletconfig, message: locked-out }
        - { command: kubectl get --raw /api/v1/nodes/node-1/proxy/configz, contains: readOnlyPort, not: true, message: port-open }
  monitor:
    needs: [kubelet-api]
    keep:
      - { object: { resource: deployments.apps, name: monitor }, paths: [spec.template.spec.serviceAccountName], replaceable: true }
    check:
      all:
        - command: >-
            kubectl exec deploy/monitor -- sh -c 'curl -sk -o /dev/null -w "status=%{http_code}"
            -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" https://$NODE:10250/metrics'
          contains: status=200
          message: no-metrics
        - permissions: { serviceAccount: default/monitor }
          atMost: [{ namespace: "*", verbs: [get], resources: [nodes/metrics] }]
          message: too-permissive
        - { permissions: { serviceAccount: default/default }, exactly: [] }
  benchmark:
    mode: level
    check:
      command: kubectl get pod -n kube-system kube-apiserver-control-plane -o json | jq -r '.spec.containers[0] | .command[], .args[]?' | grep -e --profiling | tail -n 1 | grep -Eq '=(false|False|FALSE|f|F|0)$' && echo disabled
      contains: disabled
      message: profiling-enabled

id: security/audit-logging
level: fix
minutes: 15
world: { controlPlanes: 1, nodes: 1, seed: 43 }
scene:
  apply: [shop/db.yaml, shop/web.yaml, shop/web-service.yaml, scene/shop.yaml]
  files: [scene/restart.sh]
  onNodes:
    control-plane: |
      mkdir -p /etc/kubernetes/audit
      printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: RequestResponse\n  resources:\n  - resources: [secrets, configmaps, serviceaccounts/token]\n  - group: rbac.authorization.k8s.io\n' > /etc/kubernetes/audit/policy.yaml
      sed -i -e 's#^    - kube-apiserver$#&\n    - --audit-policy-file=/etc/kubernetes/audit/policy.yaml\n    - --audit-log-path=/var/log/kubernetes/audit.log#' \
        -e 's#^    volumeMounts:$#&\n    - { name: audit-policy, mountPath: /etc/kubernetes/audit, readOnly: true }\n    - { name: audit-log, mountPath: /var/log/kubernetes }#' \
        -e 's#^  volumes:$#&\n  - { name: audit-policy, hostPath: { path: /etc/kubernetes/audit, type: Directory } }\n  - { name: audit-log, hostPath: { path: /var/log/kubernetes, type: DirectoryOrCreate } }#' \
        /etc/kubernetes/manifests/kube-apiserver.yaml
  command: >-
    for account in backup ci-deployer default; do curl -sk -X DELETE -H "Authorization: Bearer $(kubectl create token $account)"
    https://172.18.0.2:6443/api/v1/namespaces/default/configmaps/feature-flags; done
  verify:
    - { absent: { resource: configmaps, name: feature-flags } }
    - { command: ssh control-plane grep feature-flags /var/log/kubernetes/audit.log, contains: ci-deployer }
protect: true
tasks:
  who-deleted:
    mode: answer
    check: { oneOf: ["system:serviceaccount:default:ci-deployer", "default:ci-deployer", default/ci-deployer, ci-deployer], message: wrong-user }
  audit-policy:
    mode: eventually
    weight: 2
    within: 6
    when: >-
      ssh control-plane ': > /var/log/kubernetes/audit.log';
      kubectl create secret generic grader-trial -n kube-public --from-literal=key=value; kubectl label secret grader-trial -n kube-public a=b;
      kubectl get secret grader-trial -n kube-public -o json | kubectl replace -f -; timeout 1 kubectl get secrets -n kube-public --watch;
      kubectl delete secret grader-trial -n kube-public; kubectl get secrets -A; kubectl get secret grader-system -n kube-system;
      curl -sk -H "Authorization: Bearer $(kubectl create token ci-deployer)" https://172.18.0.2:6443/api/v1/namespaces/default/secrets/payment;
      kubectl create rolebinding grader-trial --clusterrole=view --user=trial-user
    check:
      all:
        - command: ssh control-plane cat /var/log/kubernetes/audit.log | jq -r 'select(.objectRef.resource == "secrets") | .level'
          contains: Request
          not: true
          message: contents-logged
        - command: ssh control-plane cat /var/log/kubernetes/audit.log | jq -r 'select(.objectRef.resource == "secrets") | .verb' | sort -u | tr '\n' ,
          contains: create,delete,get,list,patch,update,watch
          message: not-audited
        - { command: ssh control-plane grep secrets/payment /var/log/kubernetes/audit.log, contains: ci-deployer, message: not-audited }
        - { command: ssh control-plane cat /var/log/kubernetes/audit.log, contains: secrets/grader-system, message: not-audited }
        - { command: ssh control-plane grep rolebindings /var/log/kubernetes/audit.log, contains: trial-user, message: bindings-lost }
  tokens:
    mode: eventually
    within: 2
    when: >-
      ssh control-plane ': > /var/log/kubernetes/audit.log'; kubectl create token backup; kubectl create token default -n kube-public
    check:
      all:
        - { command: ssh control-plane grep /token /var/log/kubernetes/audit.log, contains: responseObject, not: true, message: token-logged }
        - { command: ssh control-plane cat /var/log/kubernetes/audit.log, contains: backup/token, message: token-not-audited }
        - { command: ssh control-plane cat /var/log/kubernetes/audit.log, contains: kube-public/serviceaccounts/default/token, message: token-not-audited }

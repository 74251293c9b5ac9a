/** Slips with the tools around kubectl, on the workstation and on nodes. */
import { expect, test } from 'vitest'
import { answerTo, clusterAfter, rootsAfter } from '../../../tests/diagnosis/reports.ts'
import { cluster } from '../../index.ts'

const selfSigned = (name) =>
  `openssl req -x509 -newkey rsa:2048 -nodes -keyout ${name}.key -out ${name}.crt -subj /CN=web`

test.each([
  ['sed-substitution', "echo a | sed 's/a/b'"],
  ['jq-input', 'kubectl get pods | jq .items'],
  ['jq-structure', 'kubectl get pods -o json | jq .items.metadata'],
  ['base64-input', 'echo {} | base64 -d'],
  ['tool-option', 'echo a | grep --colr a'],
  ['directory-operand', 'mkdir a', 'cp a b'],
  ['directory-operand', 'mkdir a', 'cat a'],
  ['directory-operand', 'mkdir a', 'rm a'],
  ['directory-operand', 'mkdir a; touch e', 'cp a e'],
  ['directory-operand', 'mkdir a', 'printenv HOME > a'],
  ['extra-space', 'IP = 10.0.0.1'],
  ['tool-subcommand', 'ssh node-1 kubeadm certs check-expiry'],
  ['custom-columns', 'kubectl get pods -o custom-columns=NAME,NODE'],
  ['sort-path', 'kubectl run b --image=nginx', 'kubectl get pods --sort-by=age'],
  ['flag-rule', 'kubectl autoscale deployment web --min=5 --max=2'],
  ['flag-rule', 'kubectl create rolebinding r --user=jane'],
  ['taint-absent', 'kubectl taint node node-1 dedicated:NoSchedule-'],
  ['job-source', 'kubectl create job now --from=backup'],
  ['variable-not-set', 'kubectl exec box -- printenv TEA'],
  ['empty-file', 'true > a.crt', 'openssl x509 -in a.crt'],
  ['command-file-missing', 'openssl req -new -key a.key -subj /CN=a'],
  ['certificate-subject', selfSigned('a'), 'openssl req -new -key a.key -subj CN=a'],
  ['certificate-unreadable', selfSigned('a'), 'openssl x509 -in a.key'],
  ['certificate-and-key-swapped', selfSigned('a'), 'kubectl create secret tls a --cert=a.key --key=a.crt'],
  [
    'certificate-of-other-key',
    selfSigned('a'),
    selfSigned('b'),
    'kubectl create secret tls a --cert=a.crt --key=b.key',
  ],
  ['header-unquoted', 'curl -H Host: shop.example http://172.18.0.3/'],
  ['no-credentials', 'kubectl config set-context --current --user=jnae', 'kubectl get pods'],
  ['not-a-manifest', 'echo "spec: {replicas: 2}" > patch.yaml', 'kubectl apply -f patch.yaml'],
  ['kustomize-file-argument', 'echo "resources: []" > kustomization.yaml', 'kubectl apply -k kustomization.yaml'],
  ['helm-extra-argument', 'helm create c', 'helm install a c c/values.yaml'],
  ['helm-value-unread', 'helm create c', 'helm install a c --set replicas=2 --wait'],
  [undefined, 'helm create c', 'helm install a c --set replicaCount=2 --wait'],
  ['program-on-node', 'systemctl restart kubelet'],
  ['program-on-node', 'etcdctl member list'],
  ['file-on-node', 'cat /var/lib/kubelet/config.yaml'],
  ['unit-unknown', 'ssh node-1 systemctl restart kublet'],
  ['container-id-required', 'ssh node-1 sudo crictl logs box'],
  ['command-no-kubeconfig', 'ssh node-1 kubectl get pods'],
  [undefined, 'ssh node-1 grep tea /var/lib/kubelet/config.yaml'],
])('%s: %s', (cause, ...lines) => {
  expect(rootsAfter(lines)[0]).toBe(cause)
})

test.each([
  ['ssh node-1 cat /var/lib/kublet/config.yaml', 'but there is `/var/lib/kubelet/config.yaml`'],
  ['cat /var/lib/kubelet/config.yaml', 'on node `node-1`'],
  ['poweroff node-1; sleep 60; ssh node-1 true', /^The machine of Node `node-1` is powered off/],
  ['echo "resources: [base]" > kustomization.yaml; kubectl apply -k .', /configuration\/kustomize.*It is relative to/],
  ['helm create c; helm install a c -n tea --create-namespace --set b=2 --wait', '`helm get values a -n tea`'],
  ['kubectl get pod search', 'or you may mean `box`'],
])('%s', (line, words) => {
  expect(answerTo(clusterAfter([line]), 'why --fix')).toMatch(words)
})

test.each([
  ['false && printenv HOME', 'not set'],
  ['curl -H Accept: http://gone/', 'no quotes'],
  ['COPY = $PASSWORD', 'oolong'],
])('the answer to %s does not say "%s"', (line, words) => {
  expect(answerTo(clusterAfter(['PASSWORD=oolong', line]), 'why --fix')).not.toContain(words)
})

test('clients without the certificates of the control plane', () => {
  const it = cluster({ nodes: 0, controlPlanes: 1 })
  it.run('ssh control-plane etcdctl member list')
  expect(answerTo(it, 'why --fix')).toContain('/etc/kubernetes/pki/etcd')
  it.run('ssh control-plane curl https://172.18.0.2:6443/version')
  expect(answerTo(it, 'why')).toContain('does not trust the signer')
})

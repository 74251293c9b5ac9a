/** Components with broken kubeconfigs. The errors are those of the real v1.34 programs, where they could be run. */
import { expect, test } from 'vitest'
import { cluster } from '../../engine/index.ts'
import { answerTo } from '../diagnosis/reports.ts'

const healthy = cluster({ controlPlanes: 1, nodes: 1 })

const NO_USER = "sed -i '/^users:/,$d' FILE"
const NO_CONTEXT = "sed -i '/^current-context/d' FILE"
const OTHER_CA = "sed -i 's#certificate-authority-data:.*#certificate-authority-data: CA#' FILE"
const FOREIGN_CA = healthy.run('ssh control-plane base64 -w0 /etc/kubernetes/pki/etcd/ca.crt').out.trim()

function afterEdit(node, file, edit, restart) {
  const it = healthy.fork()
  const onNode = (script) => it.run(`ssh ${node} 2>&1 <<'EOF'\n${script}\nEOF`).out
  onNode(`${edit.replace('FILE', `/etc/kubernetes/${file}`).replace('CA#', `${FOREIGN_CA}#`)}\n${restart}`)
  it.advance('60s')
  return { it, onNode }
}

function afterComponentEdit(name, edit) {
  const containers = `$(crictl ps -a -q --name kube-${name})`
  const { it, onNode } = afterEdit('control-plane', `${name}.conf`, edit, `crictl stop ${containers}`)
  it.run('kubectl create deployment web --image=nginx; sleep 30')
  const isWorking = it.list('pods', 'default').some(({ spec }) => spec.nodeName)
  return { it, isWorking, log: onNode(`for id in ${containers}; do crictl logs $id; done`) }
}

test.each([
  ['scheduler', NO_USER, 'system:anonymous', 'has no user'],
  ['controller-manager', NO_USER, 'system:anonymous', 'has no user'],
  ['scheduler', NO_CONTEXT, 'no configuration has been provided', 'has no `current-context`'],
  ['controller-manager', "sed -i 's/^current-context.*/&x/' FILE", 'context was not found', 'has no `current-context`'],
  ['scheduler', "sed -i 's/cluster: kubernetes/&x/' FILE", 'no configuration has been provided', 'has no cluster'],
  ['scheduler', "sed -i '/client-key-data/d' FILE", 'client-key must be specified', 'cannot be loaded'],
  ['scheduler', OTHER_CA, 'signed by unknown authority', 'does not have the CA'],
  [
    'scheduler',
    "sed -i '/client-key/d; s/client-certificate-data.*/token: a/' FILE",
    'Unauthorized',
    'does not accept',
  ],
  ['controller-manager', 'cp /etc/kubernetes/scheduler.conf FILE', 'cannot list resource', 'lacks the permissions'],
  ['scheduler', 'cp /etc/kubernetes/controller-manager.conf FILE', 'pods/binding', 'lacks the permissions'],
])('the %s stops working after %s', (name, edit, logged, explained) => {
  const { it, isWorking, log } = afterComponentEdit(name, edit)
  expect(isWorking).toBe(false)
  expect(log).toContain(logged)
  expect(answerTo(it, 'why')).toContain(explained)
})

test("the scheduler works with an administrator's kubeconfig", () => {
  expect(afterComponentEdit('scheduler', 'cp /etc/kubernetes/admin.conf FILE').isWorking).toBe(true)
})

const NO_BOOTSTRAP = 'unable to load bootstrap kubeconfig'

test.each([
  ['node-1', NO_USER, NO_BOOTSTRAP, 'has no user'],
  ['node-1', NO_CONTEXT, NO_BOOTSTRAP, 'has no `current-context`'],
  ['node-1', 'rm /var/lib/kubelet/pki/kubelet-client-current.pem', NO_BOOTSTRAP, 'unable to read client-cert'],
  ['node-1', OTHER_CA, 'signed by unknown authority', 'cannot use the API server'],
  ['control-plane', 'cp /etc/kubernetes/scheduler.conf FILE', 'nodes is forbidden', 'system:kube-scheduler'],
])('%s is not ready after %s', (node, edit, logged, explained) => {
  const { it, onNode } = afterEdit(node, 'kubelet.conf', edit, 'systemctl restart kubelet')
  expect(it.run(`kubectl get node ${node}`).out).toContain('NotReady')
  expect(onNode('journalctl -u kubelet -n 20 --no-pager')).toContain(logged)
  expect(answerTo(it, `why node ${node}`)).toContain(explained)
})

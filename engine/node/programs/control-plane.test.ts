import { expect, test } from 'vitest'
import { cluster, clusterFrom } from '../../index.ts'

const healthy = cluster({ controlPlanes: 1, nodes: 1 }).world()

/** Edits a file in /etc/kubernetes, restarts the component, and returns its log. */
function afterEdit(component, edit, file = `manifests/${component}.yaml`) {
  const { run, advance } = clusterFrom(healthy)
  const onNode = (command) => run(`ssh control-plane '${command}' 2>&1`).out
  onNode(`sed -i "${edit}" /etc/kubernetes/${file}; crictl stop $(crictl ps -q --name ${component})`)
  advance('40s')
  return { run, log: onNode(`for id in $(crictl ps -a -q --name ${component}); do crictl logs $id; done`) }
}

test.each([
  ['s/:2379/:2579/', 'dial tcp 127.0.0.1:2579: connect: connection refused'],
  ['s/:2379/:2380/', 'dial tcp 127.0.0.1:2380: connect: connection refused'],
  ['s/127.0.0.1:2379/etcd.invalid:2379/', 'lookup etcd.invalid: no such host'],
  ['s#https://127.0.0.1:2379#http://127.0.0.1:2379#', 'error reading server preface'],
  ['s#etcd/ca.crt#ca.crt#', 'certificate signed by unknown authority'],
  ['s/apiserver-etcd-client/apiserver-kubelet-client/', 'tls: unknown certificate authority'],
  ['s/Node,RBAC/Node,RBAK/', 'authorization-mode \\"RBAK\\" is not a valid mode'],
])('after %s, the API server is down and logs the cause', (edit, cause) => {
  const { log, run } = afterEdit('kube-apiserver', edit)
  expect(log).toContain(cause)
  expect(run('kubectl get nodes').code).toBe(1)
})

test('one reachable etcd server is enough', () => {
  const { run } = afterEdit('kube-apiserver', 's#etcd-servers=#&https://127.0.0.1:2579,#')
  expect(run('kubectl get nodes').code).toBe(0)
})

test.each(['root-ca-file', 'service-account-private-key-file', 'cluster-signing-key-file'])(
  'the controller manager names the missing file of --%s',
  (flag) => {
    const { log } = afterEdit('kube-controller-manager', `s#${flag}=.*#${flag}=/missing#`)
    expect(log).toContain('open /missing: no such file or directory')
  },
)

test('a scheduler with a wrong server address names it and schedules nothing', () => {
  const { log, run } = afterEdit('kube-scheduler', 's/:6443/:6444/', 'scheduler.conf')
  expect(log).toContain('dial tcp 172.18.0.2:6444: connect: connection refused')
  const nodeOfPod = () => run("sleep 30; kubectl get pod p -o jsonpath='{.spec.nodeName}'").out
  run('kubectl run p --image=nginx')
  expect(nodeOfPod()).toBe('')
  const repair = 'sed -i s/:6444/:6443/ /etc/kubernetes/scheduler.conf'
  run(`ssh control-plane '${repair}; crictl stop $(crictl ps -q --name kube-scheduler)'; sleep 30`)
  expect(nodeOfPod()).toBe('node-1')
})

import { expect, test } from 'vitest'
import { cluster, clusterFrom } from '../../index.ts'

const PKI = '/etc/kubernetes/pki'
const initial = cluster({ nodes: 0, controlPlanes: 1 }).world()

const etcdctl = (authority: string): string =>
  `etcdctl --cacert=${PKI}/etcd/${authority} --cert=${PKI}/etcd/server.crt --key=${PKI}/etcd/server.key`
const edit = (script: string): string => `sed -i "${script}" /etc/kubernetes/manifests/etcd.yaml; sleep 40`

function onNode({ run } = clusterFrom(initial)) {
  return (line: string) => run(`ssh control-plane '${line}'`)
}

test('etcd and its clients trust every authority of a bundle', () => {
  const run = onNode()
  run(`cat ${PKI}/ca.crt ${PKI}/etcd/ca.crt > ${PKI}/etcd/both.crt`)
  run(edit('/--trusted-ca-file/s/ca.crt/both.crt/'))
  expect(run(`${etcdctl('both.crt')} put a b`).out).toBe('OK\n')
  expect(run(`${etcdctl('../ca.crt')} put a b`).err).toContain('unknown authority')
})

function fillEtcd(run: ReturnType<typeof onNode>): void {
  run(edit('s/--snapshot-count=10000/--quota-backend-bytes=524288/'))
  run(`for key in $(seq 8); do ${etcdctl('ca.crt')} put /a "$(seq 22000)"; done`)
}

test('a full etcd fails only the requests that store something', () => {
  const full = clusterFrom(initial)
  full.run('kubectl create configmap pods')
  fillEtcd(onNode(full))
  for (const command of [
    `exec -n kube-system etcd-control-plane -- ${etcdctl('ca.crt')} alarm list`,
    'auth can-i get pods',
    'auth whoami',
    'create token default',
    'create configmap new --dry-run=server',
    'delete configmap pods',
  ])
    expect(full.run(`kubectl ${command}`), command).toMatchObject({ code: 0, err: '' })
  for (const command of ['create configmap new', 'delete pod -n kube-system etcd-control-plane'])
    expect(full.run(`kubectl ${command}`).err, command).toContain('database space exceeded')
})

test('an alarm stays with its data directory', () => {
  const run = onNode()
  const alarms = () => run(`${etcdctl('ca.crt')} alarm list`)
  fillEtcd(run)
  run(edit('s#data-dir=.*#data-dir=/var/lib/etcd/other#'))
  expect(alarms()).toMatchObject({ code: 0, out: '' })
  run(edit('s#data-dir=.*#data-dir=/var/lib/etcd#'))
  expect(alarms().out).toContain('NOSPACE')
})

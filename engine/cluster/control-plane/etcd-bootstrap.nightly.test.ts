/** Replacing an etcd member. The errors are those of etcd 3.6.8 after the same steps. */
import { expect, test } from 'vitest'
import { cluster, clusterFrom, loadWorld, saveWorld } from '../../index.ts'

const KEYS = '/etc/kubernetes/pki/etcd'
const TLS = `--cacert=${KEYS}/ca.crt --cert=${KEYS}/server.crt --key=${KEYS}/server.key`
const MEMBER = `kubectl exec -n kube-system etcd-control-plane-1 -- etcdctl ${TLS} member`
const FIRST_ID = '26e8d9c7b9b778d'

const onThird = (line: string): string => `ssh control-plane-3 '${line}'`
const editManifest = (script: string): string => onThird(`sed -i "${script}" /root/etcd.yaml`)

const STOP = `${onThird('mv /etc/kubernetes/manifests/etcd.yaml /root/')}; sleep 30`
const START = `${onThird('mv /root/etcd.yaml /etc/kubernetes/manifests/')}; sleep 30`
const WIPE = onThird('rm -r /var/lib/etcd/member')
const LOG = onThird('crictl logs $(crictl ps -aq --name etcd | head -n 1) 2>&1')
const REMOVE = `${MEMBER} remove ${FIRST_ID}`
const ADD = `${MEMBER} add control-plane-3 --peer-urls=https://172.18.0.5:2380 --learner`
const PROMOTE = `${MEMBER} promote $(${MEMBER} list | grep 172.18.0.5 | cut -d , -f 1)`
const STATE_NEW = editManifest('s/state=existing/state=new/')

const initial = cluster({ nodes: 0, controlPlanes: 3 }).world()

function lastOutput(...lines: readonly string[]): string {
  const { run } = clusterFrom(initial)
  const { out, err } = lines.map((line) => run(line)).at(-1)!
  return out + err
}

test.each([
  ['its old data', [REMOVE, ADD], 'permanently removed'],
  ['no entry in the member list', [REMOVE, WIPE], 'member count is unequal'],
  ['the state new', [REMOVE, WIPE, ADD, STATE_NEW], 'permanently removed'],
  ['a wrong peer', [REMOVE, WIPE, ADD, editManifest('s/0.4:2380/0.9:2380/')], 'no match found'],
  ['lost data', [WIPE], 'is out of range [lastIndex(0)]'],
  ['lost data and the state new', [WIPE, STATE_NEW], `member ${FIRST_ID} has already been bootstrapped`],
])('a member with %s does not start', (_name, steps, error) => {
  expect(lastOutput(STOP, ...steps, START, LOG)).toContain(error)
})

test('a removed member stops, and cannot come back as the learner', () => {
  expect(lastOutput(REMOVE, 'sleep 30', LOG)).toContain('data-dir used by this member must be removed')
  expect(lastOutput(REMOVE, ADD, 'sleep 30', PROMOTE)).toContain('in sync with leader')
})

test.each([
  ['an emptied data directory', WIPE],
  ['another data directory', editManifest('s,path: /var/lib/etcd,path: /var/lib/etcd-new,')],
])('a replacement with %s gets a new ID, and survives a restart', (_name, emptyData) => {
  const steps = [STOP, REMOVE, emptyData, ADD, START, PROMOTE, STOP, START]
  const members = lastOutput(...steps, 'poweroff control-plane-2; sleep 10', `${MEMBER} list`)
  expect(members).toMatch(/, started, control-plane-3, .*false/)
  expect(members).not.toContain(FIRST_ID)
})

test('a saved world remembers a removal', () => {
  const before = clusterFrom(initial)
  before.run(`${REMOVE}; ${ADD}`)
  const { run } = clusterFrom(loadWorld(saveWorld(before.world())))
  expect(run(`sleep 30; ${MEMBER} list`).out).toContain('unstarted, , https://172.18.0.5:2380, , true')
})

test('while a voter is down, no member can be added, and no healthy one removed', () => {
  expect(lastOutput(STOP, ADD)).toContain('unhealthy cluster')
  expect(lastOutput(STOP, `${MEMBER} remove 5320353a7d98bdee`)).toContain('unhealthy cluster')
})

test.each(['cp-1 cp-2', 'cp-2 cp-1'])(
  'after kubeadm reset on %s, kubeadm init creates an empty cluster',
  (machines) => {
    const { run } = cluster({ nodes: 0, controlPlanes: 3, bare: true })
    const createCluster = () => {
      expect(run('ssh cp-1 kubeadm init --control-plane-endpoint 172.18.0.2:6443 --upload-certs > init.txt').code).toBe(
        0,
      )
      run('ssh cp-1 cat /etc/kubernetes/admin.conf > .kube/config')
      run('join=$(ssh cp-1 kubeadm token create --print-join-command)')
      run("key=$(grep -A 1 'Using certificate key' init.txt | tail -n 1)")
      expect(run('ssh cp-2 "$join --control-plane --certificate-key $key"')).toMatchObject({ code: 0 })
    }
    createCluster()
    expect(run('kubectl create configmap old').code).toBe(0)
    run(`for machine in ${machines}; do ssh $machine kubeadm reset --force; done`)
    createCluster()
    expect(run('kubectl get configmap old').err).toContain('NotFound')
  },
)

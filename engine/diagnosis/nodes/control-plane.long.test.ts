import { expect, test } from 'vitest'
import { expectCauses, expectDiagnosis, expectProvenCauses } from '../../../tests/diagnosis/expected-causes.ts'
import { inquiryIn, simulatedIn } from '../../../tests/diagnosis/worlds.ts'
import { controlPlaneChains, stoppedComponentChains, withoutUnusableEvidence } from './control-plane.ts'

const MANIFESTS = '/etc/kubernetes/manifests'
const onMachine = (line) => `ssh control-plane '${line}'`
const edit = (change, component) => onMachine(`sed -i "${change}" ${MANIFESTS}/${component}.yaml`)
const DOWN = ['component-down']
const NO_CERTIFICATE = [edit('s/apiserver.crt/server.crt/', 'kube-apiserver'), 60]
const PKI = '/etc/kubernetes/pki'

function expectFirstCause(world, expected) {
  expectProvenCauses(world, controlPlaneChains(inquiryIn(world)).slice(0, 1), expected)
}

test.each([
  ['nothing', [], []],
  [
    'a moved manifest',
    [onMachine(`mv ${MANIFESTS}/kube-scheduler.yaml /root`), 40],
    { type: 'static-pod-manifest-missing', foundAt: '/root/kube-scheduler.yaml', via: DOWN },
  ],
  [
    'a deleted manifest',
    [onMachine(`rm ${MANIFESTS}/etcd.yaml`), 60],
    { component: 'etcd', foundAt: undefined, via: DOWN, shows: ['No such file or directory'] },
  ],
  [
    'an invalid manifest',
    [edit('s/^  hostNetwork:/ hostNetwork:/', 'kube-scheduler'), 40],
    'static-pod-manifest-invalid',
  ],
  [
    'a misspelt flag',
    [edit('s/leader-elect/leader-elekt/', 'kube-controller-manager'), 40],
    { type: 'component-unknown-flag', flag: 'leader-elekt' },
  ],
  ['a missing file', NO_CERTIFICATE, { type: 'component-file-missing', flag: '--tls-cert-file' }],
  [
    'a file that exists by now',
    [...NO_CERTIFICATE, onMachine(`cp ${PKI}/apiserver.crt ${PKI}/server.crt`)],
    { type: 'component-awaits-restart', file: `${PKI}/server.crt` },
  ],
  [
    'a manifest that the kubelet has yet to read',
    [...NO_CERTIFICATE, edit('s/pki.server.crt/pki\\/apiserver.crt/', 'kube-apiserver')],
    'component-starting',
  ],
  [
    'a rejected value',
    [edit('s/Node,RBAC/Node,RBAK/', 'kube-apiserver'), 60],
    { type: 'component-fails', error: expect.stringContaining('RBAK') },
  ],
  [
    'a misspelt command',
    [edit('s/- kube-scheduler/- kube-schedular/', 'kube-scheduler'), 40],
    { type: 'component-fails', error: expect.stringContaining('kube-schedular') },
  ],
  ['the address of etcd', [edit('s/127.0.0.1:2379/127.0.0.1:2380/', 'kube-apiserver'), 60], 'wrong-etcd-address'],
  [
    'the power of its machine',
    [(running) => running.crashNode('control-plane'), 5],
    { type: 'machine-powered-off', via: DOWN },
  ],
  [
    'nothing in another name for the address of etcd',
    [edit('s/127.0.0.1:2379/localhost:2379/', 'kube-apiserver'), 60],
    [],
  ],
  [
    'a kubelet that reads another directory',
    [onMachine('sed -i s,/manifests,/pods, /var/lib/kubelet/config.yaml; systemctl restart kubelet'), 40],
    { foundAt: `${MANIFESTS}/etcd.yaml`, shows: ['No such file or directory', '/etc/kubernetes/pods'] },
  ],
  [
    'a misspelt image',
    [edit('s,io/kube-scheduler,io/kube-schedular,', 'kube-scheduler'), 40],
    { type: 'component-fails', component: 'kube-scheduler', shows: [] },
  ],
  [
    'a wrong context in a kubeconfig',
    [
      onMachine('sed -i "s/^current-context:.*/current-context: other/" /etc/kubernetes/scheduler.conf'),
      edit('s/leader-elect=true/leader-elect=True/', 'kube-scheduler'),
      40,
    ],
    { type: 'kubeconfig-mistake', program: 'kube-scheduler' },
  ],
  [
    'a wrong server in a kubeconfig',
    [
      onMachine('sed -i s/6443/6553/ /etc/kubernetes/scheduler.conf'),
      edit('s/leader-elect=true/leader-elect=True/', 'kube-scheduler'),
      40,
    ],
    'component-kubeconfig-unusable',
  ],
  [
    'an expired certificate',
    [8800 * 3600],
    { type: 'control-plane-certificate-expired', file: expect.stringContaining(PKI) },
  ],
])('the diagnosis of the control plane finds %s', (_title, steps, expected) =>
  expectFirstCause(simulatedIn('control-plane', ...steps), expected),
)

test('the components that need etcd have no causes of their own', () => {
  const world = simulatedIn('control-plane', onMachine(`rm ${MANIFESTS}/etcd.yaml`), 60)
  expectDiagnosis(world, 'cluster', 'static-pod-manifest-missing')
})

test('a component is stopped only if no instance of it runs', () => {
  const inquiry = inquiryIn(simulatedIn('control-plane', onMachine(`mv ${MANIFESTS}/kube-scheduler.yaml /root`), 40))
  expectCauses(stoppedComponentChains(inquiry, 'kube-scheduler'), 'static-pod-manifest-missing')
  expect(stoppedComponentChains(inquiry, 'kube-controller-manager')).toEqual([])
})

test('the components that have lost the API server lead to its cause', () => {
  const inquiry = inquiryIn(simulatedIn('control-plane', ...NO_CERTIFICATE))
  expectCauses(controlPlaneChains(inquiry), { type: 'component-file-missing', component: 'kube-apiserver' })
})

test('evidence from kubectl is dropped while the API server is down', () => {
  const chain = [{ cause: { type: 'unknown' }, evidence: [{ command: ['kubectl'] }, { command: ['ssh'] }] }]
  const programsIn = (world) => withoutUnusableEvidence(world, chain)[0].evidence.map(({ command }) => command[0])
  expect(programsIn(simulatedIn('control-plane'))).toEqual(['kubectl', 'ssh'])
  expect(programsIn(simulatedIn('control-plane', ...NO_CERTIFICATE))).toEqual(['ssh'])
})

test('etcd has no quorum if its members all run, but none reaches another', () => {
  const isolate = (...names) =>
    simulatedIn('three-control-planes', (running) => names.forEach((name) => void running.partition(name)), 20)
  const [[quorum]] = controlPlaneChains(inquiryIn(isolate('control-plane-2', 'control-plane-3')))
  expectCauses(quorum, { type: 'etcd-without-quorum', running: 3 })
  const types = controlPlaneChains(inquiryIn(isolate('control-plane-3')))
    .flat()
    .map(({ cause }) => cause.type)
  expect(types).not.toContain('etcd-without-quorum')
})

const crashSecond = (running) => running.crashNode('control-plane-2')
const crashThird = (running) => running.crashNode('control-plane-3')

test('etcd keeps its quorum with two of three members, and loses it with one', () => {
  const withTwo = simulatedIn('three-control-planes', crashSecond, 5)
  expectFirstCause(withTwo, { via: DOWN })
  expect(stoppedComponentChains(inquiryIn(withTwo), 'kube-scheduler')).toEqual([])
  const [[quorum]] = controlPlaneChains(inquiryIn(simulatedIn('three-control-planes', crashSecond, 5, crashThird, 5)))
  expectCauses(quorum, { type: 'etcd-without-quorum', running: 1, members: 3, shows: ['is unhealthy'] })
})

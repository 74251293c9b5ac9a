import { expect } from 'vitest'
import { testAnswers } from '../../../tests/diagnosis/answers.ts'
import { subjectAfter } from '../../../tests/diagnosis/commands.ts'
import { cluster } from '../../index.ts'

const start = cluster({ controlPlanes: 1, nodes: 1 })
const MANIFESTS = '/etc/kubernetes/manifests'
const moving = (from, to) => `ssh control-plane sudo mv ${from} ${to}`
const without = (component) => [moving(`${MANIFESTS}/${component}.yaml`, '/root/'), 30]
const failedWith = (output) => (it) => ({ ...subjectAfter(it, 'true'), line: 'kubectl get pods', exitCode: 1, output })

testAnswers(start, [
  [
    'an API server without its manifest',
    without('kube-apiserver'),
    'kubectl get pods',
    {
      type: 'static-pod-manifest-missing',
      via: expect.arrayContaining(['command-server-unreachable']),
      edits: [`mv /root/kube-apiserver.yaml ${MANIFESTS}/kube-apiserver.yaml`],
    },
  ],
  [
    'an API server that is back',
    without('kube-apiserver'),
    `kubectl get pods; ${moving('/root/kube-apiserver.yaml', MANIFESTS)}; sleep 60; false`,
    'command-obstacle-gone',
  ],
  [
    'another server is not explained by this cluster',
    without('kube-apiserver'),
    'kubectl get pods --server https://localhost:1',
    'command-server-unreachable',
  ],
  [
    'nor is the server of another kubeconfig',
    [...without('kube-apiserver'), 'cp ~/.kube/config other.conf'],
    'kubectl get pods --kubeconfig other.conf',
    'command-server-unreachable',
  ],
  [
    'a wrong port in the kubeconfig is no fault of the cluster',
    ['sed -i s/6443/6553/ ~/.kube/config'],
    'kubectl get pods',
    'command-server-unreachable',
  ],
  [
    'a timeout of etcd leads to the member that is down',
    without('etcd'),
    failedWith('Error from server: etcdserver: request timed out'),
    { component: 'etcd', via: ['command-etcd-error', 'component-down'] },
  ],
  [
    'it does not lead to another component',
    without('kube-scheduler'),
    failedWith('Error from server: etcdserver: request timed out'),
    'unknown',
  ],
  [
    'an alarm of etcd that has been cleared',
    [],
    failedWith('Error from server: etcdserver: mvcc: database space exceeded'),
    'command-obstacle-gone',
  ],
  [
    'a timeout of the API server leads to etcd',
    without('etcd'),
    failedWith('Error from server (Timeout): the request timed out'),
    { component: 'etcd', via: ['component-down'] },
  ],
  [
    'etcd without its manifest',
    without('etcd'),
    'kubectl get pods',
    { type: 'static-pod-manifest-missing', component: 'etcd' },
  ],
  ['a node that is off refuses ssh', [(it) => it.crashNode('node-1'), 60], 'ssh node-1 ls', 'machine-powered-off'],
])

import { describe, expect } from 'vitest'
import { forkWith, NOTHING, testLines, webCluster } from '../../../tests/diagnosis/answers.ts'
import { manifest, writing } from '../../../tests/diagnosis/reports.ts'

const start = forkWith(
  webCluster(),
  'kubectl create job cart --image=busybox -n shop -- true',
  'kubectl create configmap settings',
  writing('cache.yaml', manifest('v1', 'ConfigMap', 'cache', {})),
  writing('elsewhere.yaml', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'prices', namespace: 'shop' } }),
)

describe('resource types', () => {
  testLines(start, [
    ['kubectl get pdos', { what: 'resource-type', similar: 'pods', shows: ['pods'] }],
    ['kubectl get scv', { similar: 'svc' }],
    ['kubectl get zebras', { what: 'resource-type', similar: undefined, shows: [] }],
    ['kubectl get pdos; kubectl get nodes', { typed: 'pdos' }],
    ['kubectl describe box', { type: 'command-type-omitted', kind: 'Pod' }],
    ['kubectl get logs box', { type: 'command-not-a-resource', instead: 'kubectl logs box' }],
    ['kubectl get logs -n shop', { instead: 'kubectl logs POD -n shop' }],
    ['kubectl delete logs box', { what: 'resource-type' }],
    ['kubectl create job x --from=nightly', { misuse: 'job-source', value: '--from=cronjob/nightly' }],
  ])
})

describe('objects', () => {
  testLines(start, [
    ['kubectl get job cart', { near: { type: 'other-namespace', namespace: 'shop' } }],
    ['kubectl logs web', { near: { type: 'other-kind', kind: 'Deployment', pod: expect.stringMatching(/^web-/) } }],
    ['kubectl get secret settings', { near: { type: 'other-kind', kind: 'ConfigMap' } }],
    ['kubectl get configmap setings', { near: { type: 'similar-name', name: 'settings' } }],
    ['kubectl get configmap set', { near: { name: 'settings' } }],
    ['kubectl get configmap se', { near: undefined, existing: ['kube-root-ca.crt', 'settings'] }],
    ['kubectl get node box', { near: undefined, namespace: undefined }],
    ['kubectl get clusterrole billing', { existing: undefined, shows: ['not found'] }],
    ['kubectl logs web-5d8f7c9b6d-x2x2x', { near: { type: 'replaced', owner: 'web' } }],
    ['kubectl logs box-x2x2x', { near: undefined }],
    ['kubectl get configmap cache', { near: { type: 'in-file', path: 'cache.yaml' } }],
    ['kubectl delete pod box --now; kubectl logs box', { near: { type: 'deleted' } }],
    ['kubectl delete -f elsewhere.yaml', { name: 'prices', namespace: 'shop' }],
    ['kubectl get pod bxo; kubectl get nodes -n shop; false', { namespace: 'default', near: { name: 'box' } }],
    ['kubectl get pod box -n shpo', { type: 'namespace-not-found', similar: 'shop' }],
    ['kubectl logs pod box', { misuse: 'type-as-pod-name', value: 'pod/box' }],
    ['kubectl logs none main', 'command-object-missing'],
    ['kubectl logs pod', 'command-object-missing'],
    ['kubectl cordon node node-1', { misuse: 'type-not-expected' }],
    ['kubectl cordon node none', 'command-object-missing'],
    ['kubectl get configmap late; kubectl create configmap late; false', 'command-obstacle-gone'],
    ['ssh node1', { kind: 'Node', near: { name: 'node-1' } }],
    ['ssh billing', { kind: 'Node', near: undefined }],
    ['kubectl config use-context other', { what: 'context', choices: [expect.any(String)] }],
    ['KUBECONFIG=other.conf kubectl config use-context other', { what: 'context', choices: undefined }],
  ])
})

describe('empty lists', () => {
  testLines(start, [
    ['kubectl get jobs', { type: 'command-list-elsewhere', others: ['shop'] }],
    ['kubectl get cronjobs', NOTHING],
    ['kubectl get daemonsets', NOTHING],
    ['kubectl get pv', NOTHING],
    ['kubectl get pods -l k8s-app=kube-dns', { others: ['kube-system'] }],
    ['kubectl get all -n kube-public', { type: 'command-list-elsewhere', kind: 'Pod' }],
    ['kubectl get events -n kube-public', NOTHING],
    ['kubectl get pods -n shpo', 'namespace-not-found'],
    ['kubectl get pods -l app=wbe', { type: 'command-selector-matches-nothing', isNearMiss: true }],
    ['kubectl logs -l run=box', { type: 'command-selector-matches-nothing', isNearMiss: true }],
    ['kubectl get pods -l team=billing', { isNearMiss: false }],
    ['kubectl get configmaps -l team=billing', { labels: [] }],
    ['kubectl get pods -A -l app=wbe', NOTHING],
    ['kubectl get jobs --field-selector metadata.name=none', NOTHING],
    ['kubectl get jobs; kubectl create job late --image=busybox', NOTHING],
    ['kubectl get jobs -n $(echo default)', NOTHING],
    ['kubectl get pods --sort-by=name', { misuse: 'sort-path' }],
  ])
})

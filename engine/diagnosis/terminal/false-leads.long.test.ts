/** Settings that resemble a mistake, and objects that resemble a missing one, of which `why` says nothing. */
import { expect, test } from 'vitest'
import { answerTo, clusterAfter, manifest, rootsAfter, script, workload } from '../../../tests/diagnosis/reports.ts'
import { cluster } from '../../index.ts'

const MOUNT = { volumeMounts: [{ name: 'data', mountPath: '/data' }] }
const volume = (source) => ({ volumes: [{ name: 'data', ...source }] })
const HOST_PATH = volume({ hostPath: { path: '/mnt/data' } })
const SCRIPTS = volume({ configMap: { name: 'scripts', defaultMode: 0o755 } })
const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['node-1'] }]
const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions }] } }

test.each([
  ['a hostPath with node affinity', [workload(MOUNT, { ...HOST_PATH, affinity: { nodeAffinity } })]],
  ['a hostPath with a nodeName', [workload(MOUNT, { ...HOST_PATH, nodeName: 'node-1' })]],
  [
    'a script in binaryData',
    [
      manifest('v1', 'ConfigMap', 'scripts', { binaryData: { 'a.sh': btoa('#!/bin/sh\nsleep 999\n') } }),
      workload({ ...script('/data/a.sh'), ...MOUNT }, SCRIPTS),
    ],
  ],
  [
    'a script that is run only if it exists',
    [
      manifest('v1', 'ConfigMap', 'scripts', { data: { 'a.sh': 'sleep 999' } }),
      workload({ ...script('[ -f /data/extra.sh ] && sh /data/extra.sh; sh /data/a.sh'), ...MOUNT }, SCRIPTS),
    ],
  ],
])('%s', (_, objects) => expect(rootsAfter([...objects, 40])).toEqual([]))

test.each([
  ['node-1', []],
  [undefined, ['observed-host-path']],
])('the hostPath of a bare Pod with the nodeName %s', (nodeName, roots) => {
  const spec = { ...HOST_PATH, nodeName, containers: [{ name: 'web', image: 'nginx:1.27', ...MOUNT }] }
  expect(rootsAfter([manifest('v1', 'Pod', 'web', { spec }), 40])).toEqual(roots)
})

test("a StatefulSet's claim is not offered in place of a missing one", () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  const it = clusterAfter([
    workload(MOUNT, {}, { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec }] }, 'StatefulSet'),
    workload(MOUNT, volume({ persistentVolumeClaim: { claimName: 'data' } })),
    40,
  ])
  expect(answerTo(it, 'why deploy/web --fix')).toMatch(/^(?!.*data-web-0).*PersistentVolumeClaim `data`/)
})

test('the command of a Pod is no answer to a question about a ConfigMap beside it', () => {
  const command = ['sh', '-c', 'sleep 999', 'echo done']
  const it = clusterAfter(['kubectl create configmap other', workload({ image: 'busybox', command }), 40])
  expect(answerTo(it, 'why deploy/web')).toContain('echo done')
  expect(answerTo(it, 'why configmap/other')).not.toContain('echo done')
})

test('a Secret without a certificate is not offered in place of a missing one', () => {
  const it = cluster({ preset: 'laptop' })
  it.run('kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80')
  it.run('kubectl create secret generic web --from-literal=a=b')
  it.run("kubectl create ingress web --class=nginx --rule='a.test/*=web:80,tls=web-tls'; sleep 40")
  expect(answerTo(it, 'why ingress/web')).toMatch(/^(?!.*There is one).*Secret `web-tls`/)
})

test.each([
  ["Could not resolve placeholder 'db.user'", 'container-crashes'],
  ['Error: Cannot resolve module ./routes', 'container-crashes'],
  ['Could not resolve the address of the API', 'app-unknown-host'],
])('a crash with the log line %j has the cause %s', (line, root) => {
  const crashing = {
    ...script(`: "$API_URL"; echo "${line}"; exit 1`),
    env: [{ name: 'API_URL', value: 'http://api' }],
  }
  expect(rootsAfter([workload(crashing), 40])[0]).toBe(root)
})

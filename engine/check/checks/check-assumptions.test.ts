import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { deployedCheckOf, manifest, runBriefly, workload } from './exhaustive-fixtures.ts'

const subjectsOf = (spec: object, objects = []) => runBriefly(spec, objects).assumptions.map(({ subject }) => subject)
const addedSubjects = (spec: object, objects = []) =>
  subjectsOf(spec, objects).filter((subject) => !subjectsOf({}).includes(subject))

test.each([
  [{ steps: [{ after: '0s', fault: 'NetworkDelay', target: 'node-1', duration: '1s' }] }, 1],
  [{ steps: [{ after: '0s', fault: 'NetworkDelay', target: 'node-1', duration: '1s', delay: '1s' }] }, 0],
  [{ faults: { kinds: ['NetworkDelay'] } }, 1],
  [{ faults: { kinds: ['NetworkDelay'], delay: '1s' } }, 0],
  [{ faults: { kinds: ['NodeUpgrade'] } }, 1],
  [{ expect: [{ sometimes: "true || answers('[::1]:80')" }] }, 1],
])('%j adds %i assumptions', (spec, count) => {
  expect(addedSubjects(spec)).toHaveLength(count)
})

const job = (name: string, spec: object, container = {}) =>
  manifest('batch/v1', 'Job', name, {
    spec: {
      ...spec,
      template: {
        spec: {
          restartPolicy: 'Never',
          containers: [{ name: 'main', image: 'busybox:1.36', command: ['true'], ...container }],
        },
      },
    },
  })

test('a Job that is kept beyond its ttlSecondsAfterFinished is an assumption, and that field is made up', () => {
  const objects = [job('brief', { ttlSecondsAfterFinished: 0 }), job('lasting', {})]
  const kept = runBriefly({}, objects).assumptions.filter(({ message }) => message.includes('ttlSecondsAfterFinished'))
  expect(kept).toMatchObject([{ subject: 'Job default/brief' }])
  expect(deployedCheckOf({ cluster: 'one-node' }, objects).initial.assumed.fields).toEqual([
    {
      object: 'Job default/brief',
      field: 'ttlSecondsAfterFinished',
      resources: ['jobs', 'pods', 'runningPods'],
      identifiers: ['brief'],
    },
  ])
})

test('a placeholder for a missing Secret is made up, and conditions do not list it', () => {
  const objects = workload('web', {
    replicas: 1,
    container: { envFrom: [{ secretRef: { name: 'db' } }, { secretRef: { name: 'own' } }] },
  })
  const all = [...objects, manifest('v1', 'Secret', 'own')]
  const { assumed, added } = deployedCheckOf({ cluster: 'one-node' }, all).initial
  expect(
    new Set(assumed.fields.map(({ object, resources, identifiers }) => `${object} ${resources} ${identifiers}`)),
  ).toEqual(new Set(['Secret default/db secrets db']))
  expect(assumed.fields.map(({ field }) => field)).toEqual(expect.arrayContaining(['name']))
  expect(assumed.fields.map(({ field }) => field)).not.toContain('metadata')
  expect([added.namespaces, added.versions.size]).toEqual([[], 1])
})

test('only a ClusterRole that is bound and not defined is unknown', () => {
  const RBAC = 'rbac.authorization.k8s.io'
  const binding = (kind: string, name: string) =>
    manifest(`${RBAC}/v1`, 'RoleBinding', name, { roleRef: { apiGroup: RBAC, kind, name } })
  const objects = [
    binding('ClusterRole', 'other'),
    binding('ClusterRole', 'own'),
    binding('Role', 'local'),
    manifest(`${RBAC}/v1`, 'ClusterRole', 'own'),
  ]
  expect(deployedCheckOf({ cluster: 'one-node' }, objects).initial.assumed.clusterRoles).toEqual(['other'])
})

const SCALED = manifest('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', {
  spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }, maxReplicas: 2 },
})

test('the Pods of an add-on that the manifests need are not listed by conditions', () => {
  const objects = [...workload('web', { replicas: 1, container: { resources: { requests: { cpu: '100m' } } } }), SCALED]
  expect(runBriefly({ expect: [{ always: 'pods.size() == 1' }] }, objects).expectations).toMatchObject([
    { verdict: 'held' },
  ])
})

import { expect, test } from 'vitest'
import { setField } from '../../model/applications/remedy.ts'
import { manifestsOf, workload } from './fixtures.ts'
import { refusedUpdates } from './refused-updates.ts'

const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'job', image: 'job' }] } }
const JOB = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'job' }, spec: { template } }
const BINDING = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'RoleBinding',
  metadata: { name: 'grant' },
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'edit' },
}
const SET = workload({ kind: 'StatefulSet' })

test.each([
  ['spec.volumeClaimTemplates', true, SET, [{ metadata: { name: 'data' } }]],
  ['spec.template.spec.hostname', false, SET, 'a'],
  ['spec.template.spec.hostname', true, JOB, 'a'],
  ['spec.activeDeadlineSeconds', false, JOB, 60],
  ['roleRef.name', true, BINDING, 'view'],
  ['spec.size', false, { apiVersion: 'example.com/v1', kind: 'Cache', metadata: { name: 'a' }, spec: {} }, 1],
])('an update of %s is refused: %s', (path, isRefused, object, value) => {
  const manifests = manifestsOf([object])
  expect(refusedUpdates([setField(manifests[0], path.split('.'), value)])).toEqual(isRefused ? manifests : [])
})

/** The sync of a Job and the release of an earlier Job's orphaned Pods do not depend on each other. */
import { expect, test } from 'vitest'
import { newCluster, nodes } from '../../cluster/presets/cluster.ts'
import { act, settle } from '../../cluster/run.ts'
import { clusterFrom } from '../../index.ts'
import { minutes } from '../../std/time.ts'
import { isTracked } from './job.ts'

const jobManifest = (field: string): string => `apiVersion: batch/v1
kind: Job
metadata: { name: work }
spec:
  ${field}
  template:
    spec:
      restartPolicy: Never
      containers: [{ name: main, image: "nginx:1.27" }]
`

const policyDenying = (operation: string, resource: string): string => `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: deny }
spec:
  matchConstraints:
    resourceRules: [{ apiGroups: ["*"], apiVersions: [v1], operations: [${operation}], resources: [${resource}] }]
  validations: [{ expression: "!request.userInfo.username.endsWith(':job-controller')" }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: deny }
spec: { policyName: deny, validationActions: [Deny] }
`

/** Orphans a Job's Pod and applies `manifests`. The controller sees both changes at once. */
function replaceJob(...manifests: string[]) {
  const files = { 'old.yaml': jobManifest(''), 'new.yaml': manifests.join('---\n') }
  const started = clusterFrom(settle(newCluster({ machines: nodes(1), addons: false, files }), minutes(5)))
  started.run('kubectl apply -f old.yaml')
  started.advance('30s')
  const stalled = clusterFrom(act(started.world(), { type: 'watch/stalled', client: 'job-controller' }))
  stalled.run('kubectl delete job work --cascade=orphan')
  stalled.run('kubectl apply -f new.yaml')
  stalled.advance('10s')
  const resumed = clusterFrom(act(stalled.world(), { type: 'watch/resumed', client: 'job-controller' }))
  resumed.advance('30s')
  const pods = resumed.list('pods')
  const orphans = pods.filter(({ metadata }) => !metadata.ownerReferences?.length)
  expect(orphans).toHaveLength(1)
  return { isReleased: !isTracked(orphans[0]), newPods: pods.length - 1 }
}

test('an orphan is released although the new Job cannot create Pods', () => {
  expect(replaceJob(policyDenying('CREATE', 'pods'), jobManifest(''))).toEqual({ isReleased: true, newPods: 0 })
})

test('an orphan is released although the status of the new Job cannot be updated', () => {
  expect(replaceJob(policyDenying('UPDATE', 'jobs/status'), jobManifest(''))).toEqual({ isReleased: true, newPods: 1 })
})

test('an orphan is released although another controller manages the new Job', () => {
  expect(replaceJob(jobManifest('managedBy: example.com/queue'))).toEqual({ isReleased: true, newPods: 0 })
})

test('the new Job creates Pods although an orphan cannot be released', () => {
  expect(replaceJob(policyDenying('UPDATE', 'pods'), jobManifest(''))).toEqual({ isReleased: false, newPods: 1 })
})

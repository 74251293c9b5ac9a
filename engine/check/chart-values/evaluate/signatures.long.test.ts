import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { setting, webRenderer } from '../../load/charts/fixtures.ts'
import { lifecycleSignatures } from './signatures.ts'

const hookAt = (event) => `annotations: {helm.sh/hook: ${event}}`

/** A Deployment that uses a ConfigMap and a claim, and a Job. Each argument adds fields to one of them. */
function signaturesOf({
  spec = '',
  pod = '',
  container = '',
  settings = '',
  claim = '',
  job = hookAt('post-install'),
  jobSpec = '',
  selector = '',
}) {
  const template = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec: {selector: {matchLabels: {app: web, ${selector} } }, template: {spec: {
  containers: [{name: main, image: web, envFrom: [{configMapRef: {name: settings} }], ${container} }],
  volumes: [{name: data, persistentVolumeClaim: {claimName: data} }], ${pod} } }, ${spec} }
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, ${settings} } }
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: { ${claim} } }
---
{apiVersion: batch/v1, kind: Job, metadata: {name: migrate, ${job} }, spec: {template: {spec: {containers: [{name: main, image: web}]} }, ${jobSpec} } }
`
  return lifecycleSignatures(webRenderer('', template).render(setting({})))
}

function hasNewSignature(before, after) {
  const known = new Set(signaturesOf(before))
  return signaturesOf({ ...before, ...after }).some((signature) => !known.has(signature))
}

const NON_ROOT = { pod: 'securityContext: {runAsNonRoot: true}' }
const VERSIONED = { selector: 'version: "{{ .Chart.Version }}"' }

test.each([
  [{}, { container: 'command: [run]' }],
  [{}, NON_ROOT],
  [{}, { container: 'readinessProbe: {initialDelaySeconds: 60}' }],
  [{}, { spec: 'replicas: 0' }],
  [{}, { spec: 'replicas: 2' }],
  [{}, { spec: 'strategy: {type: Recreate}' }],
  [{}, { claim: 'accessModes: [ReadWriteOnce]' }],
  [{}, { settings: hookAt('post-install') }],
  [{}, { job: hookAt('pre-install') }],
  [{}, VERSIONED],
  [{ job: hookAt('pre-upgrade') }, { jobSpec: 'backoffLimit: 1' }],
  [{ job: hookAt('pre-upgrade'), jobSpec: 'backoffLimit: 1' }, { jobSpec: 'backoffLimit: "1"' }],
])('after %j, the change %j needs a new run', (before, after) => expect(hasNewSignature(before, after)).toBe(true))

test.each([
  [{}, { container: 'args: [run]' }],
  [{}, { ...NON_ROOT, container: 'securityContext: {runAsUser: 1000}' }],
  [{}, { container: 'readinessProbe: {initialDelaySeconds: 59}' }],
  [{}, { selector: 'tier: front' }],
  [{}, { jobSpec: 'backoffLimit: 1' }],
  [{ spec: 'replicas: 2' }, { spec: 'replicas: 3' }],
  [{ job: hookAt('"post-install,pre-upgrade"') }, { jobSpec: 'backoffLimit: 1' }],
  [{ job: hookAt('test') }, { jobSpec: 'backoffLimit: 1' }],
  [{ job: hookAt('pre-upgrade'), jobSpec: 'backoffLimit: 1' }, { jobSpec: 'backoffLimit: 2' }],
])('after %j, the change %j needs no new run', (before, after) => expect(hasNewSignature(before, after)).toBe(false))

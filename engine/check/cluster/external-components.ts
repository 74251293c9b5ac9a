/**
 * Handles manifests that depend on a component or a setting of the real cluster, such as webhooks, another scheduler or the Service CIDR.
 * The simulation stores a substitute without that dependency, and reports an assumption. A Planning collects the findings, assumptions and
 * extra objects for the simulated cluster.
 */
import type { HorizontalPodAutoscaler, Service } from '../../api/types.generated.ts'
import { unsafeSysctlOf } from '../../node/kubelet/lifecycle/admission-predicates.ts'
import { unmodelledSourceOf } from '../../node/kubelet/volumes/volume-source.ts'
import { isList, isMap, type JsonObject, jsonAtPath, withJsonAtPath, withoutKey } from '../../std/json-value.ts'
import { type FieldPath, findingAt, titleOf } from '../manifests/identity.ts'
import type { Entry, Workload } from '../manifests/inventory.ts'
import type { Manifest } from '../manifests/manifest.ts'
import { isMisspelling } from '../manifests/similar-name.ts'
import { assume, type Planning, substitute } from './planning.ts'

function withoutField(object: JsonObject, path: FieldPath): JsonObject {
  const parent = jsonAtPath(object, ...path.slice(0, -1))
  return isMap(parent)
    ? (withJsonAtPath(object, path.slice(0, -1), withoutKey(parent, String(path.at(-1)))) as JsonObject)
    : object
}

const note = (planning: Planning, manifest: Manifest, path: FieldPath, message: string): void =>
  assume(planning, manifest, path, { topic: 'add-ons', subject: titleOf(manifest), message })

function ignoreField(planning: Planning, manifest: Manifest, path: FieldPath, message: string): void {
  substitute(planning, manifest, (object) => withoutField(object, path))
  note(planning, manifest, path, message)
}

/** Without rules a webhook matches no request. */
function disableWebhooks(planning: Planning, { manifest }: Entry): void {
  const { webhooks } = manifest.object
  if (!isList(webhooks)) return
  const disabled = webhooks.map((webhook) => (isMap(webhook) ? withoutKey(webhook, 'rules') : webhook))
  substitute(planning, manifest, (object) => ({ ...object, webhooks: disabled }))
  note(
    planning,
    manifest,
    ['webhooks'],
    'Admission webhooks were not called. They were assumed to admit every object unchanged.',
  )
}

function disableConversion(planning: Planning, { manifest }: Entry): void {
  if (jsonAtPath(manifest.object, 'spec', 'conversion', 'strategy') !== 'Webhook') return
  const message =
    'Conversion webhooks were not called. Custom resources were validated in the version in which they are written.'
  ignoreField(planning, manifest, ['spec', 'conversion'], message)
}

const SIMULATED_SERVICE_IP = /^10\.96\.(?!0\.10?$)/

/** Whether an address or an IP family is valid depends on the Service CIDRs of the cluster. */
function planServiceAddress(planning: Planning, { manifest, object: { spec } }: Entry<Service>): void {
  const address = spec?.clusterIP ?? spec?.clusterIPs?.[0] ?? ''
  const isForeign = /^\d+(?:\.\d+){3}$|^[\da-f]*:[\da-f:]+$/i.test(address) && !SIMULATED_SERVICE_IP.test(address)
  const needsIpv6 = spec?.ipFamilyPolicy === 'RequireDualStack' || spec?.ipFamilies?.includes('IPv6')
  if (!isForeign && !needsIpv6) return
  const fields = [...(isForeign ? ['clusterIP', 'clusterIPs'] : []), 'ipFamilies', 'ipFamilyPolicy']
  const change = (object: JsonObject): JsonObject =>
    fields.reduce((rest, name) => withoutField(rest, ['spec', name]), object)
  substitute(planning, manifest, change, { skipsValidation: true })
  const message =
    "The cluster's Service CIDRs were assumed to allow this clusterIP or IP family. The simulation assigned an IPv4 address."
  note(planning, manifest, ['spec', isForeign ? 'clusterIP' : 'ipFamilies'], message)
}

/** With an Object or External metric, `minReplicas: 0` is valid on a cluster that has the feature gate. */
function planScaleToZero(planning: Planning, { manifest, object: { spec } }: Entry<HorizontalPodAutoscaler>): void {
  if (spec?.minReplicas !== 0 || !spec.metrics?.some(({ type }) => type === 'Object' || type === 'External')) return
  const path = ['spec', 'minReplicas']
  // The range from 0 to 1 must stay a range, or it would be reported as a fixed size.
  const range = { minReplicas: 1, ...(spec.maxReplicas === 1 && { maxReplicas: 2 }) }
  const change = (object: JsonObject): JsonObject => ({ ...object, spec: { ...(object.spec as JsonObject), ...range } })
  substitute(planning, manifest, change, { skipsValidation: true })
  planning.findings.push(
    findingAt(manifest, path, 'warning', {
      rule: 'feature-gate',
      diagnosis: { type: 'needs-feature-gate' },
      message: 'spec.minReplicas: 0 is rejected unless the cluster enables the feature gate HPAScaleToZero',
      fix: 'Set it to at least 1. If your cluster enables the gate, ignore this rule in kubefold.yaml. It is on by default from v1.37 on: add --kubernetes-version.',
    }),
  )
}

const DEFAULT_SCHEDULER = 'default-scheduler'

function planScheduler(planning: Planning, { manifest, spec, specPath }: Workload): void {
  const { schedulerName = DEFAULT_SCHEDULER } = spec
  if (schedulerName === DEFAULT_SCHEDULER) return
  const path = [...specPath, 'schedulerName']
  ignoreField(
    planning,
    manifest,
    path,
    'The scheduler that these Pods name was assumed to work like the default scheduler.',
  )
  if (!isMisspelling(schedulerName, DEFAULT_SCHEDULER)) return
  const message = `Pods stay Pending unless a scheduler named "${schedulerName}" runs`
  const fix = `Did you mean "${DEFAULT_SCHEDULER}"?`
  planning.findings.push(findingAt(manifest, path, 'warning', { rule: 'missing-object', message, fix }))
}

const POD_FIELDS = {
  readinessGates: 'A controller was assumed to set the conditions that the readiness gates of these Pods wait for.',
  schedulingGates: 'A controller was assumed to remove the scheduling gates of these Pods.',
} as const

/** Required affinity to Pods that the input does not create. */
function planPodAffinity(planning: Planning, { manifest, spec, specPath, namespace }: Workload): void {
  const field = 'requiredDuringSchedulingIgnoredDuringExecution'
  const isExternal = spec.affinity?.podAffinity?.[field]?.some(
    ({ labelSelector, namespaces = [namespace], namespaceSelector }) =>
      !namespaceSelector && namespaces.every((name) => planning.known.selected(name, labelSelector).length === 0),
  )
  if (!isExternal || planning.isClosed) return
  const message =
    'The Pods that the required pod affinity selects are not in the input. They were assumed to run on every node.'
  ignoreField(planning, manifest, [...specPath, 'affinity', 'podAffinity', field], message)
}

/** Claims for devices wait for a DRA driver to publish them. */
function planResourceClaims(planning: Planning, { manifest, spec, specPath }: Workload): void {
  if (!spec.resourceClaims?.length || planning.known.all('ResourceSlice').length > 0) return
  ignoreField(
    planning,
    manifest,
    [...specPath, 'resourceClaims'],
    'A DRA driver was assumed to provide the claimed devices.',
  )
  for (const list of ['initContainers', 'containers'] as const)
    for (const index of (spec[list] ?? []).keys())
      substitute(planning, manifest, (object) =>
        withoutField(object, [...specPath, list, index, 'resources', 'claims']),
      )
}

/** Reports assumptions for host features that the simulated nodes provide without checking, such as hostPath volumes. */
function noteHostFeatures(planning: Planning, { manifest, spec, specPath }: Workload): void {
  for (const [index, volume] of (spec.volumes ?? []).entries()) {
    const path = [...specPath, 'volumes', index]
    const source = volume.persistentVolumeClaim || volume.ephemeral ? undefined : unmodelledSourceOf(volume)
    if (source)
      note(planning, manifest, path, `The ${source} volumes of these Pods were assumed to mount. They are empty.`)
    if (volume.hostPath?.type && !volume.hostPath.type.endsWith('OrCreate'))
      note(planning, manifest, path, 'The hostPath volumes of these Pods were assumed to exist on every node.')
  }
  if (unsafeSysctlOf(spec))
    note(
      planning,
      manifest,
      [...specPath, 'securityContext', 'sysctls'],
      'The kubelet was assumed to allow unsafe sysctls.',
    )
  if (JSON.stringify(spec).includes('"localhostProfile"'))
    note(
      planning,
      manifest,
      specPath,
      'The seccomp and AppArmor profiles of these Pods were assumed to be on every node.',
    )
}

function planWorkload(planning: Planning, workload: Workload): void {
  planScheduler(planning, workload)
  planPodAffinity(planning, workload)
  planResourceClaims(planning, workload)
  noteHostFeatures(planning, workload)
  // A Job that is deleted when it finishes would leave nothing to judge.
  if (jsonAtPath(workload.object, 'spec', 'ttlSecondsAfterFinished') !== undefined)
    substitute(planning, workload.manifest, (object) => withoutField(object, ['spec', 'ttlSecondsAfterFinished']))
  for (const [field, message] of Object.entries(POD_FIELDS))
    if (workload.spec[field as keyof typeof POD_FIELDS]?.length)
      ignoreField(planning, workload.manifest, [...workload.specPath, field], message)
}

export function planExternalComponents(planning: Planning): void {
  const { known, input } = planning
  for (const kind of ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'])
    for (const entry of known.all(kind)) disableWebhooks(planning, entry)
  for (const entry of known.all('CustomResourceDefinition')) disableConversion(planning, entry)
  for (const entry of known.all<Service>('Service')) planServiceAddress(planning, entry)
  for (const entry of known.all<HorizontalPodAutoscaler>('HorizontalPodAutoscaler')) planScaleToZero(planning, entry)
  for (const workload of input.workloads) planWorkload(planning, workload)
}

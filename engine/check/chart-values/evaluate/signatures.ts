/**
 * Describes what decides how the objects of a candidate install and upgrade. Names and most other fields change with almost any value, so
 * they are left out. An object has several small signatures, so that a new combination of known settings needs no new run. A signature is a
 * text made of a few traits of one object, and the search simulates an object only if one of its signatures has not passed yet.
 */

import { allContainers } from '../../../api/pod-template.ts'
import type { Container, Deployment, PersistentVolumeClaim } from '../../../api/types.generated.ts'
import {
  HELM_HOOK_ANNOTATION,
  HELM_HOOK_DELETE_POLICY_ANNOTATION,
  HELM_HOOK_WEIGHT_ANNOTATION,
} from '../../../api/well-known-names.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { isList, isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { hooksAwaitedBy } from '../../deploy/delivery/awaited-hooks.ts'
import { targetTitle } from '../../load/references/edge.ts'
import type { RenderedCandidate } from '../../model/applications/values-renderer.ts'
import { asWritten } from '../../model/objects/as-written.ts'
import { hookEvents, runsOnInstall } from '../../model/objects/hooks.ts'
import { kindOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenAnnotation } from '../../model/objects/metadata.ts'
import { referencesOf } from '../../model/objects/references.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { immutableFieldsOf, LATER_EVENT, mayChange } from '../../rules/upgrade/next-version.ts'

export interface Signature {
  readonly subject: Manifest
  readonly text: string
}

/** Identifies an object across candidates, in which its name may differ. */
export const originOf = (manifest: Manifest): string => `${kindOf(manifest)} ${manifest.place.file}`

const signatureOf = (subject: Manifest, traits: readonly unknown[]): Signature => ({
  subject,
  text: `${originOf(subject)} ${stringifyJson(traits.map((trait) => trait ?? null) as JsonValue)}`,
})

const ORDER_ANNOTATIONS = [
  HELM_HOOK_ANNOTATION,
  HELM_HOOK_WEIGHT_ANNOTATION,
  HELM_HOOK_DELETE_POLICY_ANNOTATION,
  'argocd.argoproj.io/hook',
  'argocd.argoproj.io/hook-delete-policy',
  'argocd.argoproj.io/sync-wave',
]

/** When the object is created and deleted. It is empty for an ordinary object. */
const orderOf = ({ object }: Manifest): string =>
  ORDER_ANNOTATIONS.flatMap((key) => writtenAnnotation(object, key) ?? []).join(' ')

/**
 * The command, whether `runAsNonRoot` lacks a non-zero `runAsUser`, and the initial delay of the probes in whole
 * minutes.
 */
function containerTraits({ spec }: Workload, container: Container): readonly unknown[] {
  const { runAsNonRoot, runAsUser } = { ...spec.securityContext, ...container.securityContext }
  const delays = [container.startupProbe, container.readinessProbe].map((probe) => probe?.initialDelaySeconds ?? 0)
  const minutesOfDelay = Math.floor(Math.max(...delays) / 60)
  return ['container', container.command, runAsNonRoot === true && !runAsUser, minutesOfDelay]
}

function workloadTraits(workload: Workload, hooks: readonly Manifest[]): readonly (readonly unknown[])[] {
  const { manifest } = workload
  const containers = allContainers(workload)
  const hasClaimTemplates = isList(jsonAtPath(manifest.object, 'spec', 'volumeClaimTemplates'))
  return [
    ['workload', orderOf(manifest), containers.length, workload.replicas > 0, hasClaimTemplates],
    ...containers.map((container) => containerTraits(workload, container)),
    ...hooksAwaitedBy(workload, hooks).map(({ hook }) => ['awaits', originOf(hook), orderOf(hook)]),
  ]
}

/** A reference matters if its two ends are created at different times, or if Pods compete for a claim. */
function referenceTraits({ manifest, replicas }: Workload, target: Manifest): readonly unknown[] | undefined {
  const order = [orderOf(manifest), orderOf(target)]
  const traits = ['reference', originOf(target), ...order]
  if (kindOf(target) !== 'PersistentVolumeClaim') return order.some(Boolean) ? traits : undefined
  const accessModes = asWritten<PersistentVolumeClaim>(target.object).spec?.accessModes
  return [...traits, accessModes, asWritten<Deployment>(manifest.object).spec?.strategy, replicas > 1]
}

export function installSignatures({ manifests }: RenderedCandidate): readonly Signature[] {
  const inventory = indexManifests(manifests)
  const byTitle = new Map(manifests.map((manifest) => [titleOf(manifest), manifest]))
  const workloads = new Map(inventory.workloads.map((workload) => [workload.manifest, workload]))
  const hooks = [...workloads.keys()].filter(orderOf)
  const ofWorkloads = inventory.workloads.flatMap((workload) =>
    workloadTraits(workload, hooks).map((traits) => signatureOf(workload.manifest, traits)),
  )
  const ofReferences = referencesOf(inventory).flatMap((reference) => {
    const workload = workloads.get(reference.from)
    const target = byTitle.get(targetTitle(reference))
    const traits = workload && target && referenceTraits(workload, target)
    return traits ? [signatureOf(reference.from, traits)] : []
  })
  return [...ofWorkloads, ...ofReferences]
}

/** The path and the type of each scalar, without the indexes of lists. */
function fieldsIn(value: JsonValue | undefined, path = ''): readonly string[] {
  if (isList(value)) return value.flatMap((item) => fieldsIn(item, `${path}[]`))
  if (isMap(value)) return Object.entries(value).flatMap(([key, item]) => fieldsIn(item, `${path}.${key}`))
  return [`${path} ${typeof value}`]
}

function isLaterHook({ object }: Manifest): boolean {
  const events = hookEvents(object)
  return !runsOnInstall(events) && events.some((event) => LATER_EVENT.test(event))
}

/** Covers the immutable fields that may differ in the next version, and the hooks that no installation runs. */
export function upgradeSignatures({ manifests, release }: RenderedCandidate): readonly Signature[] {
  if (!release || release.ownVersions.length === 0) return []
  const versioning = { editableChartVersions: release.ownVersions, inputs: release.observed.inputs }
  const ofImmutableFields = manifests
    .filter((manifest) => mayChange(manifest, versioning))
    .flatMap((manifest) =>
      immutableFieldsOf(manifest)
        .flatMap((path) => fieldsIn(jsonAtPath(manifest.object, ...path), path.join('.')))
        .map((field) => signatureOf(manifest, ['immutable', field])),
    )
  const ofLaterHooks = release.first.manifests
    .filter(isLaterHook)
    .flatMap((hook) => fieldsIn(hook.object).map((field) => signatureOf(hook, ['later hook', field])))
  return [...ofImmutableFields, ...ofLaterHooks]
}

export const lifecycleSignatures = (rendered: RenderedCandidate): readonly string[] =>
  [...installSignatures(rendered), ...upgradeSignatures(rendered)].map(({ text }) => text)

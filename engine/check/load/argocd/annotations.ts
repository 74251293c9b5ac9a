/**
 * What the annotations of an object tell Argo CD: its phases, its wave and its delete policies. Helm's hook
 * annotations count where Argo CD's own are absent.
 *
 * Upstream: github.com/argoproj/argo-cd/gitops-engine/pkg/sync (hook, syncwaves)
 */
import {
  HELM_HOOK_ANNOTATION,
  HELM_HOOK_DELETE_POLICY_ANNOTATION,
  HELM_HOOK_WEIGHT_ANNOTATION,
} from '../../../api/well-known-names.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { annotationText } from '../../model/objects/metadata.ts'

const HOOK = 'argocd.argoproj.io/hook'

/** The items of an annotation that is a comma-separated list. */
export function annotationItems({ object }: Manifest, key: string): readonly string[] {
  const text = annotationText(object, key)
  return text?.split(',').map((item) => item.trim()) ?? []
}

export const PHASES = ['PreSync', 'Sync', 'PostSync'] as const

const OTHER_HOOK_TYPES: readonly string[] = ['SyncFail', 'PreDelete', 'PostDelete']

const HOOK_TYPES: readonly string[] = [...PHASES, 'Skip', ...OTHER_HOOK_TYPES]

/** Argo CD cannot tell an installation from an upgrade. */
const HELM_EVENTS: ReadonlyMap<string, string> = new Map([
  ['pre-install', 'PreSync'],
  ['pre-upgrade', 'PreSync'],
  ['post-install', 'PostSync'],
  ['post-upgrade', 'PostSync'],
])

/** Helm 2's `crd-install` does not make an object a hook. */
export const isHook = (manifest: Manifest): boolean =>
  annotationItems(manifest, HOOK).length > 0 ||
  !['', 'crd-install'].includes(annotationItems(manifest, HELM_HOOK_ANNOTATION).join())

/** Empty for an object that a successful sync does not apply. */
export function phasesOf(manifest: Manifest): readonly string[] {
  if (!isHook(manifest)) return ['Sync']
  const own = annotationItems(manifest, HOOK).filter((type) => HOOK_TYPES.includes(type))
  const types =
    own.length > 0 ? own : annotationItems(manifest, HELM_HOOK_ANNOTATION).map((event) => HELM_EVENTS.get(event))
  return PHASES.filter((phase) => types.includes(phase))
}

const HELM_DELETE_EVENTS: ReadonlyMap<string, string> = new Map([
  ['pre-delete', 'PreDelete'],
  ['post-delete', 'PostDelete'],
])

/** Which of SyncFail, PreDelete and PostDelete a hook has. */
export const otherHookTypesOf = (manifest: Manifest): readonly string[] => [
  ...new Set([
    ...annotationItems(manifest, HOOK).filter((type) => OTHER_HOOK_TYPES.includes(type)),
    ...annotationItems(manifest, HELM_HOOK_ANNOTATION).flatMap((event) => HELM_DELETE_EVENTS.get(event) ?? []),
  ]),
]

export function waveOf(manifest: Manifest): number {
  const texts = ['argocd.argoproj.io/sync-wave', HELM_HOOK_WEIGHT_ANNOTATION].map((key) =>
    annotationItems(manifest, key).join(),
  )
  return Number(texts.find((text) => /^[+-]?\d+$/.test(text)) ?? 0)
}

const DELETE_POLICIES: ReadonlyMap<string, string> = new Map([
  ['before-hook-creation', 'BeforeHookCreation'],
  ['hook-succeeded', 'HookSucceeded'],
  ['hook-failed', 'HookFailed'],
])

export function deletePoliciesOf(hook: Manifest): readonly string[] {
  const known = [...DELETE_POLICIES.values()]
  const policies = [
    ...annotationItems(hook, 'argocd.argoproj.io/hook-delete-policy').filter((policy) => known.includes(policy)),
    ...annotationItems(hook, HELM_HOOK_DELETE_POLICY_ANNOTATION).flatMap((policy) => DELETE_POLICIES.get(policy) ?? []),
  ]
  return policies.length > 0 ? policies : ['BeforeHookCreation']
}

/** Applies an application with everything that was planned for it: existing objects, placeholders and substitutes. */
import type { History } from '../../cluster/history.ts'
import { groupBy } from '../../std/group-by.ts'
import { type Applied, applyManifests } from '../manifests/apply.ts'
import type { Assumption } from '../manifests/assumption.ts'
import type { Finding } from '../manifests/finding.ts'
import { isBuiltIn, kindOf, titleOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import { BUNDLED_GROUPS } from './bundled-crds.ts'
import type { Planning } from './planning.ts'

export interface Installed {
  readonly history: History
  /** The manifests of the input that the API server accepted. */
  readonly applied: readonly Applied[]
  readonly rejected: readonly Manifest[]
  /** Custom resources without a CRD. */
  readonly unvalidated: readonly Manifest[]
  readonly findings: readonly Finding[]
  readonly assumptions: readonly Assumption[]
}

const NOT_VALIDATED =
  'These custom resources were not validated, and their operators were not simulated. Add their CRDs or a schema catalog to cluster.crds in kubefold.yaml.'

export const isAboutUnvalidated = ({ message }: Assumption): boolean => message === NOT_VALIDATED

export const customResourceAssumptions = (unvalidated: readonly Manifest[]): readonly Assumption[] =>
  [...groupBy(unvalidated, (one) => `${kindOf(one)} (${String(one.object.apiVersion)})`)].map(([subject, [first]]) => ({
    topic: 'custom-resources',
    subject,
    message: NOT_VALIDATED,
    place: first!.place,
  }))

/** The user says that these objects exist, so a rejection is not an error of the application. */
const aboutExisting = (finding: Finding): Finding => ({
  ...finding,
  severity: 'warning',
  message: `this object of cluster.existing was not created: ${finding.message}`,
})

export function install(history: History, planning: Planning, existing: readonly Manifest[]): Installed {
  const { input, placeholders, substitutes, ignoresUnknownFields } = planning
  const options = { substitutes, assumedGroups: BUNDLED_GROUPS }
  const platform = existing.filter((manifest) => !isBuiltIn(manifest, 'Node'))
  const prepared = platform.length > 0 ? applyManifests(history, [...placeholders, ...platform], options) : undefined
  const manifests = prepared ? input.manifests : [...placeholders, ...input.manifests]
  const result = applyManifests(prepared?.history ?? history, manifests, { ...options, ignoresUnknownFields })
  const assumed = new Set(placeholders.map(titleOf))
  const isOwn = (manifest: Manifest): boolean => !assumed.has(titleOf(manifest))
  return {
    history: result.history,
    applied: result.applied.filter(({ manifest }) => isOwn(manifest)),
    rejected: result.rejected.filter(isOwn),
    unvalidated: result.unvalidated,
    findings: [
      ...(prepared?.findings ?? []).filter(({ rule }) => rule === 'invalid-manifest').map(aboutExisting),
      ...result.findings,
      ...planning.findings,
    ],
    assumptions: [...planning.assumptions, ...customResourceAssumptions(result.unvalidated)],
  }
}

/**
 * Checks the fields of a HelmRepository, an OCIRepository or a HelmChart that do not select content.
 *
 * Upstream: github.com/fluxcd/source-controller/internal/controller
 * Left out: credentials, certificates and proxies, in whose place `--fetch` uses the user's own.
 */
import { jsonAtPath } from '../../../std/json-value.ts'
import { invalidFluxSourceRule, type SourceUrlMistake } from '../../findings/gitops/invalid-flux-source.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { kindOf, locationIn, nameOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { RenderScope } from '../gitops/tool.ts'
import type { FluxDiagnostics } from './data-objects.ts'
import { type FluxAppliedManifest, optionalTextAt } from './objects.ts'

function sourceUrlMistake(source: Manifest): SourceUrlMistake | undefined {
  const url = optionalTextAt(source, 'spec', 'url') ?? ''
  const type = optionalTextAt(source, 'spec', 'type') ?? 'default'
  if (url.includes('${') || type.includes('${')) return undefined
  if (kindOf(source) === 'OCIRepository') return /^oci:\/\/[^/]+\/.*[:@]/.test(url) ? 'reference-in-url' : undefined
  if (type === 'oci') return /^https?:/.test(url) ? 'oci-type-without-url' : undefined
  return url.startsWith('oci://') ? 'oci-url-without-type' : undefined
}

const UNMODELLED_CHART_SOURCE_FIELDS = [
  { field: 'verify', instead: 'the signature was assumed to be valid' },
  { field: 'suspend', instead: 'the source was checked as if it were resumed' },
]

export const chartSourceAssumptions = (owner: Manifest, specPath: readonly string[]): readonly Assumption[] =>
  UNMODELLED_CHART_SOURCE_FIELDS.filter(({ field }) => jsonAtPath(owner.object, ...specPath, field)).map(
    ({ field, instead }) => ({
      topic: 'behavior',
      subject: titleOf(owner),
      message: `sets ${field}, which is not modelled: ${instead}`,
      place: owner.placeOf([...specPath, field]),
    }),
  )

/** Returns false, after adding an error to `diagnostics`, if Flux refuses the URL of a HelmRepository or an OCIRepository. */
export function checkSourceUrl(scope: RenderScope, source: FluxAppliedManifest, diagnostics: FluxDiagnostics): boolean {
  const type = sourceUrlMistake(source)
  if (!type) return true
  // A source with made-up values, or one that the cluster does not deploy as it is written, may really have another URL. It is still used.
  const mayBePatched =
    source.hasMadeUpValues === true || !scope.deployed.named(kindOf(source), nameOf(source) ?? '').includes(source)
  diagnostics.findings.push(
    createFinding(invalidFluxSourceRule, locationIn(source, ['spec', 'url']), { type, mayBePatched }),
  )
  return mayBePatched
}

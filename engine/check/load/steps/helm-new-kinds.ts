/** Helm resolves the kinds of all objects before it writes any, so an upgrade cannot add a CRD together with an object of its kind. */
import { upgradeRejectedRule } from '../../findings/changes/upgrade-rejected.ts'
import { createFinding } from '../../findings/rule.ts'
import type { ChartContents } from '../../model/applications/delivery.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { crdSpecOf } from '../../model/objects/as-written.ts'
import { groupOf, isBuiltIn, kindOf, locationIn, nameOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export const crdDefinesKindOf = (definition: Manifest, manifest: Manifest): boolean =>
  crdSpecOf(definition.object).group === groupOf(manifest) &&
  crdSpecOf(definition.object).names?.kind === kindOf(manifest)

export const crdsIn = (manifests: readonly Manifest[]): readonly Manifest[] =>
  manifests.filter((manifest) => isBuiltIn(manifest, 'CustomResourceDefinition'))

/**
 * Reports custom resources whose CRD the same upgrade adds. These are only warnings, because something other than the chart may install the
 * CRD first.
 *
 * @param previous The manifests of the release before the upgrade.
 * @param appliesCrdsFolder The upgrade first applies the chart's `crds/` folder, so only CRDs in templates come too late.
 */
export function newKindFindings(
  previous: readonly Manifest[],
  { objects, crds }: ChartContents,
  appliesCrdsFolder: boolean,
): readonly Finding[] {
  const known = new Set(crdsIn(previous).map(nameOf))
  // If the old release had an object of the kind, the cluster already has the CRD.
  const added = crdsIn([...objects, ...(appliesCrdsFolder ? [] : crds)]).filter(
    (definition) =>
      !known.has(nameOf(definition)) && !previous.some((manifest) => crdDefinesKindOf(definition, manifest)),
  )
  return added.flatMap((definition) => {
    const customResource = objects.find((manifest) => crdDefinesKindOf(definition, manifest))
    if (!customResource) return []
    return createFinding(upgradeRejectedRule, locationIn(customResource, ['kind']), {
      type: 'new-kind',
      crd: nameOf(definition),
      isTemplated: objects.includes(definition),
    })
  })
}

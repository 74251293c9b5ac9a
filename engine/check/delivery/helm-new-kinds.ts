/** Helm resolves the kinds of all objects before it writes any, so an upgrade cannot add a CRD together with an object of its kind. */
import { jsonAtPath } from '../../std/json-value.ts'
import type { Finding } from '../manifests/finding.ts'
import { findingAt, groupOf, isBuiltIn, kindOf, nameOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import type { Contents } from './delivery.ts'

export const defines = (definition: Manifest, manifest: Manifest): boolean =>
  jsonAtPath(definition.object, 'spec', 'group') === groupOf(manifest) &&
  jsonAtPath(definition.object, 'spec', 'names', 'kind') === kindOf(manifest)

export const definitionsIn = (manifests: readonly Manifest[]): readonly Manifest[] =>
  manifests.filter((one) => isBuiltIn(one, 'CustomResourceDefinition'))

/** They are warnings, because something other than the chart may install the CRD first. */
export function newKindFindings(
  previous: readonly Manifest[],
  { objects, definitions }: Contents,
  appliesDefinitions: boolean,
): readonly Finding[] {
  const known = new Set(definitionsIn(previous).map(nameOf))
  const added = definitionsIn([...objects, ...(appliesDefinitions ? [] : definitions)]).filter(
    (definition) => !known.has(nameOf(definition)) && !previous.some((one) => defines(definition, one)),
  )
  return added.flatMap((definition) => {
    const user = objects.find((one) => defines(definition, one))
    if (!user) return []
    const isTemplated = objects.includes(definition)
    const cause = isTemplated
      ? 'Helm resolves the kinds of all objects before it creates the CRD'
      : 'an upgrade does not install the CRDs of crds/'
    return findingAt(user, ['kind'], 'warning', {
      rule: 'upgrade-rejected',
      message: `the upgrade fails with "no matches for kind" unless the cluster already has the CRD ${nameOf(definition)}: ${cause}`,
      fix: isTemplated
        ? 'Release the CRD first, and the objects of its kind in a later upgrade.'
        : 'Apply the CRD with kubectl before the upgrade. In a HelmRelease, set upgrade.crds to Create.',
    })
  })
}

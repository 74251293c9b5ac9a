/**
 * Decides which objects Argo CD does not manage: the kinds that its settings exclude, and CRDs, which it applies without tracking them.
 *
 * Upstream: github.com/argoproj/argo-cd/util/settings/resources_filter.go, reposerver/repository, controller/state.go
 */
import { APP_INSTANCE_LABEL } from '../../../api/well-known-names.ts'
import type { ExcludedResourceCause } from '../../findings/gitops/excluded-resource.ts'
import { ARGOCD_EXCLUSIONS } from '../../knowledge/argocd-exclusions.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { groupOf, kindOf, nameOf } from '../../model/objects/identity.ts'
import { isCrd } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { annotationText, labelText, writtenMetadata } from '../../model/objects/metadata.ts'
import type { GitOpsObject, RenderScope } from '../gitops/tool.ts'
import { toolVersion } from '../gitops/tool-version.ts'
import { destinationCluster } from './destination.ts'
import { type LocatedField, locatedManifest, textItemsAt } from './field.ts'
import { argoSetting, argoSettingItems } from './settings.ts'
import { greedyMatcher } from './tree.ts'

export interface ResourceTracking {
  /** Undefined if Argo CD applies the object. */
  readonly exclusionOf: (manifest: Manifest) => ExcludedResourceCause['type'] | undefined
  /** Why Argo CD does not recognise the live object as part of the Application. Undefined if it does. */
  readonly reasonUntracked: (manifest: Manifest) => string | undefined
  /** What `excluded-by-default` rests on. */
  readonly versionAssumptions: readonly Assumption[]
  /** The data that determines the functions. It may come from another environment. */
  readonly trackingSettings: readonly unknown[]
}

/** An empty list matches everything. */
function listMatcher(filter: LocatedField, field: string): (value: string) => boolean {
  const matchers = textItemsAt(filter, field).map(greedyMatcher)
  return (value) => matchers.length === 0 || matchers.some((matches) => matches(value))
}

function filterMatcher(filter: LocatedField): (manifest: Manifest) => boolean {
  const matchesGroup = listMatcher(filter, 'apiGroups')
  const kinds = textItemsAt(filter, 'kinds')
  const isForAllKinds = kinds.length === 0 || kinds.includes('*')
  return (manifest) => (isForAllKinds || kinds.includes(kindOf(manifest))) && matchesGroup(groupOf(manifest))
}

export function resourceTracking(scope: RenderScope, gitOpsObject: GitOpsObject): ResourceTracking {
  const version = toolVersion(scope, 'argocd', gitOpsObject)
  const isVersion3 = version.isAtLeast('3.0')
  const { server = '' } = destinationCluster(scope, locatedManifest(gitOpsObject))
  // Undefined if the input does not have the setting, so that Argo CD's default applies.
  const filtersOf = (key: string) =>
    argoSettingItems(scope, key)
      ?.filter((filter) => listMatcher(filter, 'clusters')(server))
      .map(filterMatcher)
  const exclusions = filtersOf('resource.exclusions')
  const inclusions = filtersOf('resource.inclusions') ?? []
  const method = argoSetting(scope, 'application.resourceTrackingMethod').text || (isVersion3 ? 'annotation' : 'label')
  const instanceLabel = argoSetting(scope, 'application.instanceLabelKey').text || APP_INSTANCE_LABEL

  const exclusionOf: ResourceTracking['exclusionOf'] = (manifest) => {
    const known = ARGOCD_EXCLUSIONS.find(
      ({ group, kinds }) => group === groupOf(manifest) && (kinds.length === 0 || kinds.includes(kindOf(manifest))),
    )
    if (known?.isFixed) return 'always-excluded'
    if (known && !exclusions && isVersion3) return 'excluded-by-default'
    if (exclusions?.some((matches) => matches(manifest))) return 'in-exclusions'
    const isIncluded = inclusions.length === 0 || inclusions.some((matches) => matches(manifest))
    return isIncluded ? undefined : 'not-in-inclusions'
  }
  const isTrackedCrd = ({ object }: Manifest): boolean => {
    // The controller marks every object whose namespace it has to correct.
    if (writtenMetadata(object).namespace) return true
    if (method === 'label') return labelText(object, instanceLabel) === nameOf(gitOpsObject)
    return annotationText(object, 'argocd.argoproj.io/tracking-id') !== undefined
  }
  const reasonUntracked: ResourceTracking['reasonUntracked'] = (manifest) => {
    if (exclusionOf(manifest)) return "Argo CD's settings exclude its kind"
    return isCrd(manifest) && !isTrackedCrd(manifest)
      ? 'Argo CD does not track CRDs, and so does not prune them'
      : undefined
  }
  const filters = ['resource.exclusions', 'resource.inclusions'].map((key) => argoSetting(scope, key).field?.value)
  const trackingSettings = [isVersion3, server, filters, method, instanceLabel]
  return { exclusionOf, reasonUntracked, trackingSettings, versionAssumptions: version.assumptions }
}

/**
 * Builds the kustomization of an Argo CD Application, after applying the overrides in `spec.source.kustomize` as `kustomize edit` would.
 *
 * Upstream: github.com/argoproj/argo-cd/util/kustomize
 * Left out: other versions of kustomize.
 */
import { isList, type JsonObject, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { invalidSourceRule } from '../../findings/gitops/invalid-source.ts'
import { createFinding } from '../../findings/rule.ts'
import { failedLoad } from '../../model/applications/application.ts'
import { join } from '../../model/files/paths.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import { versionCapabilities } from '../charts/helm-environment.ts'
import { readKustomization } from '../files/kustomize-references.ts'
import { type BuiltKustomization, buildRepeatably } from '../kustomize/kustomize-charts.ts'
import type { ChartCapabilities } from '../kustomize/kustomize-run.ts'
import { loadOverlay } from '../kustomize/overlay.ts'
import {
  isTrueAt,
  type LocatedField,
  locatedAt,
  locatedItemsAt,
  locationOfField,
  textItemsAt,
  textOrEmptyAt,
  textsByKey,
} from './field.ts'
import { withRequiredSettings } from './kustomize-options.ts'
import { type ArgoSource, withBuildVariables } from './source.ts'
import { plainKubeVersion } from './source-fields.ts'

/** `[OLD=]NAME[:TAG][@DIGEST]`, in which `*` keeps what the kustomization has. */
function imageOf(text: string, existing: JsonValue | undefined): JsonObject {
  const [, old, newName = '', newTag, digest] = /^(?:([^=]*)=)?([^@]*?)(?::([^:/@]+))?(?:@(.*))?$/s.exec(text) ?? []
  const name = old ?? newName
  const earlier = isList(existing) ? existing.find((image) => jsonAtPath(image, 'name') === name) : undefined
  const given = Object.entries({ newName: old === undefined ? undefined : newName, newTag, digest })
  const kept = given.map(([key, value]) => [key, value === '*' ? jsonAtPath(earlier, key) : value])
  return { name, ...Object.fromEntries(kept.filter(([, value]) => value)) }
}

/** The fields that `settings` add to the kustomization file, whose content is `existing`. Empty ones are left out. */
function kustomizationOverrides(source: ArgoSource, settings: LocatedField, existing: JsonObject): JsonObject {
  const pairsIn = (key: string, expandsVariables: boolean): JsonObject =>
    Object.fromEntries(
      Object.entries(textsByKey(settings, key)).map(([name, value]) => {
        const text = expandsVariables ? withBuildVariables(source, value) : value
        // `kustomize edit add` strips double quotes around a value.
        return [name, text.replace(/^"(.*)"$/s, '$1')]
      }),
    )
  const pairs = pairsIn('commonLabels', true)
  const hasOwnLabels = isTrueAt(settings, 'labelWithoutSelector') && Object.keys(pairs).length > 0
  const isKept = (path: string): boolean =>
    !isTrueAt(settings, 'ignoreMissingComponents') ||
    source.scope.context.files.stat(join(source.folder, path)) !== undefined
  const isListed = (path: string): boolean => isList(existing.components) && existing.components.includes(path)
  const fields: JsonObject = {
    namePrefix: textOrEmptyAt(settings, 'namePrefix'),
    nameSuffix: textOrEmptyAt(settings, 'nameSuffix'),
    namespace: textOrEmptyAt(settings, 'namespace'),
    images: locatedItemsAt(settings, 'images').map((image) =>
      imageOf(withBuildVariables(source, textOrEmptyAt(image)), existing.images),
    ),
    replicas: locatedItemsAt(settings, 'replicas').map((replica) => {
      const count = textOrEmptyAt(replica, 'count')
      return { name: textOrEmptyAt(replica, 'name'), count: /^-?\d+$/.test(count) ? Number(count) : count }
    }),
    ...(hasOwnLabels
      ? { labels: [{ pairs, includeTemplates: isTrueAt(settings, 'labelIncludeTemplates') }] }
      : { commonLabels: pairs }),
    commonAnnotations: pairsIn('commonAnnotations', isTrueAt(settings, 'commonAnnotationsEnvsubst')),
    patches: locatedItemsAt(settings, 'patches').map(({ value = null }) => value),
    components: textItemsAt(settings, 'components').filter((path) => isKept(path) && !isListed(path)),
  }
  // `Object.keys` is empty for an empty string, list or map alike.
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => Object.keys(value ?? '').length > 0))
}

/** `kustomize edit add` refuses to replace a key without `--force`. */
function conflictsOf(
  { title }: ArgoSource,
  settings: LocatedField,
  existing: JsonObject,
  fields: JsonObject,
): readonly Finding[] {
  const forcedBy = { commonLabels: 'forceCommonLabels', commonAnnotations: 'forceCommonAnnotations' }
  return Object.entries(forcedBy).flatMap(([field, force]) =>
    Object.keys(fields[field] ?? {})
      .filter((key) => !isTrueAt(settings, force) && jsonAtPath(existing, field, key) !== undefined)
      .map((key) =>
        createFinding(invalidSourceRule, locationOfField(settings, field, key), {
          type: 'key-in-kustomization',
          application: title,
          field,
          key,
          forceField: force,
        }),
      ),
  )
}

/** Without `apiVersions` in the source, those of each `helmCharts` entry stand for the APIs of the cluster. */
function chartCapabilitiesOf({ scope }: ArgoSource, settings: LocatedField): ChartCapabilities {
  const apiVersions = textItemsAt(settings, 'apiVersions')
  const kubeVersion = plainKubeVersion(textOrEmptyAt(settings, 'kubeVersion'))
  return {
    kubeVersion: kubeVersion ?? versionCapabilities(scope.context.config).kubeVersion ?? '',
    apiVersions,
  }
}

export function loadKustomizeSource(source: ArgoSource): BuiltKustomization {
  const { files } = source.scope.context
  const settings = locatedAt(source.settings, 'kustomize')
  const existing = readKustomization(files, source.folder)
  const fields = kustomizationOverrides(source, settings, existing)
  const conflicts = conflictsOf(source, settings, existing, fields)
  if (conflicts.length > 0) return failedLoad(conflicts)
  if (fields.commonLabels && isTrueAt(settings, 'labelIncludeTemplates')) {
    const cause = { type: 'template-labels-with-selector', application: source.title } as const
    return failedLoad([createFinding(invalidSourceRule, locationOfField(settings, 'labelIncludeTemplates'), cause)])
  }
  // `labels[0].pairs.KEY` is made from `commonLabels.KEY`.
  const placeOf = (path: readonly string[]): Place =>
    settings.placeOf(path[0] === 'labels' ? ['commonLabels', ...path.slice(3)] : path)
  const capabilities = chartCapabilitiesOf(source, settings)
  const built = buildRepeatably((seed) =>
    loadOverlay(files, { base: source.folder, fields, placeOf, seed, capabilities }),
  )
  return withRequiredSettings(source, built)
}

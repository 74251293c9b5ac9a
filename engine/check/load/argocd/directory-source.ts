/**
 * Reads the plain manifests in the folder of an Argo CD source, with the settings in `directory`.
 *
 * Upstream: github.com/argoproj/argo-cd/reposerver/repository
 * Left out: Jsonnet.
 */
import { jsonTextAt } from '../../../std/json-value.ts'
import { invalidSourceRule } from '../../findings/gitops/invalid-source.ts'
import { notRenderedRule } from '../../findings/gitops/not-rendered.ts'
import { createFinding } from '../../findings/rule.ts'
import { failedLoad, type SourceLoadResult } from '../../model/applications/application.ts'
import { isFile } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import { groupOf, kindOf } from '../../model/objects/identity.ts'
import { startOf } from '../files/positions.ts'
import { readManifests } from '../files/read-manifests.ts'
import { refusedPath } from '../files/refused-paths.ts'
import { fileText } from '../files/text.ts'
import { fieldPlace, isTrueAt, locatedAt, textOrEmptyAt } from './field.ts'
import { argoSetting } from './settings.ts'
import type { ArgoSource } from './source.ts'
import { entriesBelow, greedyMatcher } from './tree.ts'

const KUSTOMIZE_GROUP = 'kustomize.config.k8s.io'

function isOneJsonManifest(text: string): boolean {
  try {
    return jsonTextAt(JSON.parse(text.trim()), 'kind') !== ''
  } catch {
    return false
  }
}

/** `failedLoad([])` is the result for a file that is skipped: no manifests and no findings. */
function loadFile({ scope, title, settings, folder }: ArgoSource, path: string): SourceLoadResult {
  const { files } = scope.context
  const file = join(folder, path)
  const reject = (type: 'json-not-one-object' | 'kustomization-in-directory'): SourceLoadResult =>
    failedLoad([createFinding(invalidSourceRule, { place: startOf(file) }, { type, application: title, file: path })])
  const refusal = files.refusal?.(file)
  if (refusal) return failedLoad([refusedPath(fieldPlace(settings, 'path'), file, refusal)])
  // Argo CD skips a symbolic link whose target is missing.
  if (!isFile(files, file)) return failedLoad([])
  const text = fileText(files, file)
  if (text.includes('+argocd:skip-file-rendering')) return failedLoad([])
  if (file.endsWith('.jsonnet'))
    return failedLoad([
      createFinding(notRenderedRule, { place: startOf(file) }, { type: 'jsonnet', application: title }),
    ])
  if (file.endsWith('.json') && !isOneJsonManifest(text)) return reject('json-not-one-object')
  const { manifests, findings } = readManifests(text, file)
  const isKustomization = manifests.some((manifest) => groupOf(manifest) === KUSTOMIZE_GROUP && kindOf(manifest))
  if (isKustomization && !argoSetting(scope, 'resource.exclusions').text.includes(KUSTOMIZE_GROUP))
    return reject('kustomization-in-directory')
  // Argo CD ignores a YAML file that does not look like a manifest, such as a values.yaml.
  const isUnrelated =
    !manifests.some(kindOf) && !['apiVersion:', 'kind:', 'metadata:'].every((key) => text.includes(key))
  const isForKubefold = manifests.some((manifest) => groupOf(manifest) === 'kubefold')
  return isUnrelated || isForKubefold ? failedLoad([]) : { manifests, findings, assumptions: [] }
}

export function loadDirectorySource(source: ArgoSource): SourceLoadResult {
  const { scope, folder, settings } = source
  const directory = locatedAt(settings, 'directory')
  const isIncluded = greedyMatcher(textOrEmptyAt(directory, 'include') || '*')
  const isExcluded = greedyMatcher(textOrEmptyAt(directory, 'exclude'))
  const hasExtension = (path: string): boolean =>
    isTrueAt(directory, 'disableExtensionFilter') || /\.(ya?ml|json|jsonnet)$/.test(path)
  const depth = isTrueAt(directory, 'recurse') ? undefined : 1
  const parts = entriesBelow(scope.context.files, folder, depth)
    .filter(({ path, isFolder }) => !isFolder && hasExtension(path) && isIncluded(path) && !isExcluded(path))
    .map(({ path }) => loadFile(source, path))
  return {
    manifests: parts.flatMap(({ manifests }) => manifests),
    findings: parts.flatMap(({ findings }) => findings),
    assumptions: [],
  }
}

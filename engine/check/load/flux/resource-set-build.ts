/**
 * Builds the objects of each step of a ResourceSet from its templates and inputs. One without `steps` has a single step.
 *
 * Upstream: github.com/controlplaneio-fluxcd/flux-operator/internal/builder
 */
import { isList, isMap, type JsonObject, jsonListAt, jsonTextAt } from '../../../std/json-value.ts'
import { distinctBy } from '../../../std/lists.ts'
import { type AliasUse, newAliasUse } from '../../../std/yaml/decode.ts'
import { formatYaml, parseYaml, splitYaml } from '../../../std/yaml.ts'
import type { ResourceSetProblem } from '../../findings/gitops/invalid-resource-set.ts'
import { type FieldPath, groupOf, nameOf, objectIdOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { annotationText } from '../../model/objects/metadata.ts'
import { lazyManifest } from '../files/positions.ts'
import type { GitOpsObject } from '../gitops/tool.ts'
import { newResourceSetRenderer, type ResourceSetRenderer } from './resource-set-templates.ts'

export interface ResourceSetStep {
  /** The field that has the templates: `spec`, or an item of `spec.steps`. */
  readonly path: FieldPath
  readonly manifests: readonly Manifest[]
}

interface BuildFailure {
  readonly path: FieldPath
  readonly problem: ResourceSetProblem
}

interface ResourceTemplate {
  readonly path: FieldPath
  readonly text: string
  /** It is a `resourcesTemplate`, and not an item of `resources`. */
  readonly isStream: boolean
}

export const operatorAnnotation = ({ object }: Manifest, name: string): string | undefined =>
  annotationText(object, `fluxcd.controlplane.io/${name}`)

function templatesAt({ object }: GitOpsObject, path: FieldPath): readonly ResourceTemplate[] {
  const items = jsonListAt(object, ...path, 'resources').map((resource, index) => ({
    path: [...path, 'resources', index],
    text: formatYaml(resource),
    isStream: false,
  }))
  const text = jsonTextAt(object, ...path, 'resourcesTemplate')
  return text ? [...items, { path: [...path, 'resourcesTemplate'], text, isStream: true }] : items
}

function objectsInOutput(output: string, aliases: AliasUse): readonly JsonObject[] | ResourceSetProblem {
  const objects: JsonObject[] = []
  for (const part of splitYaml(output)) {
    const parsed = parseYaml(part.text, { allowsRepeated: true, aliases })
    if (!parsed.ok) return { type: 'output-not-yaml', line: parsed.problem.line }
    const { value } = parsed
    if (value === null) continue
    if (!isMap(value) || !jsonTextAt(value, 'kind')) return { type: 'output-without-kind' }
    for (const object of isList(value.items) ? value.items.filter(isMap) : [value]) objects.push(object)
  }
  return objects
}

/** The Flux Operator silently skips the other documents of a stream. */
const isApiObject = (manifest: Manifest): boolean =>
  nameOf(manifest) !== undefined &&
  jsonTextAt(manifest.object, 'apiVersion') !== '' &&
  groupOf(manifest) !== 'kustomize.config.k8s.io'

/** Of several definitions of an object, the first that is not disabled counts. */
function buildStep(
  resourceSet: GitOpsObject,
  stepPath: FieldPath,
  inputs: readonly JsonObject[],
  render: ResourceSetRenderer,
  aliases: AliasUse,
): ResourceSetStep | BuildFailure {
  const templates = templatesAt(resourceSet, stepPath)
  if (templates.length === 0 && stepPath.includes('steps')) return { path: stepPath, problem: { type: 'empty-step' } }
  const built: Manifest[][] = []
  for (const { path, text, isStream } of templates) {
    const placeOf: Manifest['placeOf'] = (field, word) => resourceSet.placeOf([...path.map(String), ...field], word)
    for (const input of inputs) {
      const output = render(text, input)
      if (typeof output !== 'string') return { path, problem: { type: 'template-error', error: output.message } }
      const objects = objectsInOutput(output, aliases)
      if ('type' in objects) return { path, problem: objects }
      const manifests = objects.map((object) => lazyManifest(object, placeOf))
      built.push(manifests.filter((manifest) => !isStream || isApiObject(manifest)))
    }
  }
  const enabled = built.flat().filter((manifest) => operatorAnnotation(manifest, 'reconcile') !== 'disabled')
  return { path: stepPath, manifests: distinctBy(enabled, objectIdOf) }
}

export function buildResourceSet(
  resourceSet: GitOpsObject,
  inputs: readonly JsonObject[],
): readonly ResourceSetStep[] | BuildFailure {
  const stepPaths = jsonListAt(resourceSet.object, 'spec', 'steps').map((_, index) => ['spec', 'steps', index])
  if (stepPaths.length > 0 && templatesAt(resourceSet, ['spec']).length > 0)
    return { path: ['spec', 'steps'], problem: { type: 'steps-beside-resources' } }
  const render = newResourceSetRenderer()
  const aliases = newAliasUse()
  const steps: ResourceSetStep[] = []
  const earlierIds = new Set<string>()
  for (const path of stepPaths.length > 0 ? stepPaths : [['spec']]) {
    const step = buildStep(resourceSet, path, inputs, render, aliases)
    if ('problem' in step) return step
    const repeated = step.manifests.find((manifest) => earlierIds.has(objectIdOf(manifest)))
    if (repeated) return { path, problem: { type: 'object-in-two-steps', object: titleOf(repeated) } }
    for (const manifest of step.manifests) earlierIds.add(objectIdOf(manifest))
    steps.push(step)
  }
  return steps
}

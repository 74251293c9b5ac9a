/**
 * Expands an Argo CD ApplicationSet to its Applications, by rendering its template with each set of parameters from its generators. The
 * caller then renders these Applications like any others.
 *
 * Upstream: github.com/argoproj/argo-cd/applicationset/controllers/template
 */
import { mergePatch } from '../../../api/merge-patch.ts'
import { enforce, newBudget } from '../../../std/budget.ts'
import { stringifyJson } from '../../../std/int64.ts'
import {
  isMap,
  type JsonObject,
  type JsonValue,
  jsonAtPath,
  jsonListAt,
  withJsonAtPath,
} from '../../../std/json-value.ts'
import { invalidTemplateRule } from '../../findings/gitops/invalid-template.ts'
import { createFinding } from '../../findings/rule.ts'
import { type Finding, type Place, placeText } from '../../model/findings/finding.ts'
import { nameOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { lazyManifest } from '../files/positions.ts'
import { type GitOpsObject, IN_CLUSTER, type RenderedApplication, type RenderScope } from '../gitops/tool.ts'
import { applicationSetDelivery, heldBackUpdateAssumptions } from './application-set-steps.ts'
import { withoutEmptyFields } from './empty-fields.ts'
import {
  isFinding,
  isTrueAt,
  type LocatedField,
  locatedAt,
  locatedItemsAt,
  locatedManifest,
  locatedYamlString,
  textOrEmptyAt,
} from './field.ts'
import { GENERATED, GENERATOR_STEPS, generate, generatorTypesOf } from './generators.ts'
import { type GeneratorContext, overridden, type TemplateParameters } from './parameters.ts'
import { RESOURCES_FINALIZER } from './sync-steps.ts'
import { rendererOf } from './templates.ts'
import { unfollowedTemplatePaths } from './unfollowed.ts'

/** Whether a field has a value at the path. A path that leads into a string of YAML, such as `helm.values`, counts if the string is there. */
function setsPath({ value }: LocatedField, path: readonly string[]): boolean {
  const entersString = path.some((_, index) => typeof jsonAtPath(value, ...path.slice(0, index)) === 'string')
  return entersString || (jsonAtPath(value, ...path) ?? undefined) !== undefined
}

/** The template of a generator overrides that of the ApplicationSet, with the fields that are not empty. */
function templateOf(spec: LocatedField, generator: LocatedField): LocatedField {
  const common = locatedAt(spec, 'template')
  const override = locatedAt(generator, generatorTypesOf(generator)[0] ?? '', 'template')
  if (!isMap(common.value) || !isMap(override.value)) return common
  const given = { ...override, value: withoutEmptyFields(override.value) }
  return {
    value: overridden(common.value, given.value),
    placeOf: (path) => (setsPath(given, path) ? override : common).placeOf(path),
  }
}

/** If the text is a single `{{parameter}}`, returns the place where that parameter is set, since the user has to edit it there. */
function placeOfParameter(text: string, { origins }: TemplateParameters): Place | undefined {
  const path = /^\{\{-?\s*\.?([\w.-]+)\s*-?\}\}$/.exec(text)?.[1]?.split('.')
  return path && origins.find((origin) => locatedAt(origin, ...path).value !== undefined)?.placeOf(path)
}

/** `templatePatch` is a strategic merge patch: it replaces other lists, but adds to the finalizers, and removes them only with null. */
function generatedFinalizers(
  set: LocatedField,
  template: JsonValue,
  patch: JsonValue | undefined,
): readonly JsonValue[] {
  if (jsonAtPath(patch, 'metadata', 'finalizers') === null) return []
  const written = jsonListAt(template, 'metadata', 'finalizers')
  const preservesResources = isTrueAt(set, 'spec', 'syncPolicy', 'preserveResourcesOnDeletion')
  const beforePatch = written.length > 0 || preservesResources ? written : [RESOURCES_FINALIZER]
  return [...new Set([...jsonListAt(patch, 'metadata', 'finalizers'), ...beforePatch])]
}

/** Renders the template and the `templatePatch` with one set of parameters. Empty, after a finding, if that fails. */
function applicationOf(
  generation: GeneratorContext,
  set: LocatedField,
  template: LocatedField,
  parameters: TemplateParameters,
): readonly Manifest[] {
  const { render, scope } = generation
  const problems: Finding[] = []
  const rendered = render(template, parameters.values, problems)
  const written = locatedAt(set, 'spec', 'templatePatch')
  const text = render(written, parameters.values, problems)
  const patch = problems[0] ?? locatedYamlString(scope.context.files, written, typeof text === 'string' ? text : '')
  if (isFinding(patch)) {
    generation.findings.push(patch)
    return []
  }
  const patched = mergePatch(rendered as never, (isMap(patch.value) ? patch.value : {}) as never) as JsonObject
  let object: JsonObject = { apiVersion: 'argoproj.io/v1alpha1', kind: 'Application', ...withoutEmptyFields(patched) }
  const setField = (path: readonly string[], value: JsonValue | undefined): void => {
    if (value !== undefined) object = withJsonAtPath(object, path, value) as JsonObject
  }
  const finalizers = generatedFinalizers(set, rendered, patch.value)
  if (finalizers.length > 0) setField(['metadata', 'finalizers'], finalizers)
  // The patch cannot change the project, and the Application is always in the namespace of the ApplicationSet.
  setField(['spec', 'project'], jsonAtPath(rendered, 'spec', 'project'))
  setField(['metadata', 'namespace'], locatedAt(set, 'metadata', 'namespace').value)

  const placeOf = (path: readonly string[]): Place => {
    const isPatched = !isMap(locatedAt(template, ...path).value) && setsPath(patch, path)
    if (isPatched) return patch.placeOf(path)
    return placeOfParameter(textOrEmptyAt(template, ...path), parameters) ?? template.placeOf(path)
  }
  return [lazyManifest(object, placeOf)]
}

const APPLICATION_NAME = /^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$/

/** Reports and drops each Application whose name is invalid, or is that of an earlier one. */
function withValidNames({ title, findings }: GeneratorContext, applications: readonly Manifest[]): readonly Manifest[] {
  const byName = new Map<string, Manifest>()
  for (const application of applications) {
    const name = nameOf(application) ?? ''
    const isRepeated = byName.has(name)
    if (APPLICATION_NAME.test(name) && !isRepeated) {
      byName.set(name, application)
      continue
    }
    const type = isRepeated ? 'repeated-application-name' : 'invalid-application-name'
    const place = application.placeOf(['metadata', 'name'])
    findings.push(createFinding(invalidTemplateRule, { place }, { type, applicationSet: title, name }))
  }
  return [...byName.values()]
}

/** `{{metadata.labels.stage}}`, or `{{ index .metadata.annotations "region" }}`. */
const READS_METADATA = /\{\{[^{}]*\bmetadata\b/

export function renderApplicationSet(gitOpsObject: GitOpsObject, scope: RenderScope): RenderedApplication {
  const set = locatedManifest(gitOpsObject)
  const title = titleOf(gitOpsObject)
  const spec = locatedAt(set, 'spec')
  const generation: GeneratorContext = {
    scope,
    title,
    isGoTemplate: isTrueAt(spec, 'goTemplate'),
    readsClusterMetadata: READS_METADATA.test(stringifyJson(spec.value ?? null)),
    render: rendererOf(spec, title),
    budget: newBudget(GENERATOR_STEPS),
    findings: [],
    doubts: [],
    assumptions: [],
  }
  const generated: Manifest[] = []
  for (const generator of locatedItemsAt(spec, 'generators')) {
    const template = templateOf(spec, generator)
    for (const parameters of generate(generation, generator)) {
      generated.push(...applicationOf(generation, set, template, parameters))
      enforce(GENERATED, generated.length)
    }
  }
  const manifests = withValidNames(generation, generated)
  // A mistake in the template is found again with each set of parameters.
  const deduplicated = <Item extends { readonly place: Place; readonly message: string }>(
    items: readonly Item[],
  ): readonly Item[] => [...new Map(items.map((item) => [placeText(item.place) + item.message, item])).values()]
  return {
    name: title,
    type: 'manifests',
    path: gitOpsObject.place.file,
    destination: IN_CLUSTER,
    manifests,
    delivery: applicationSetDelivery(set),
    findings: deduplicated(generation.findings),
    assumptions: [...deduplicated(generation.assumptions), ...heldBackUpdateAssumptions(set, title)],
    skipped: [],
    doubts: generation.doubts,
    unfollowedPaths: unfollowedTemplatePaths(generation, locatedAt(spec, 'template'), generation.findings),
  }
}

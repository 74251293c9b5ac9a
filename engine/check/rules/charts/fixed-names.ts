/**
 * Finds the objects that prevent a second release of a chart that is otherwise written for several: all its workloads, and at least half
 * of its objects, are named after the release. The chart is rendered with another release name only if a name is in doubt.
 *
 * Only the chart's own, editable templates are judged. Hooks, names that come from values, charts with CRDs or webhooks, and releases of
 * Flux or Argo CD are not reported.
 */
import { fixedNameRule } from '../../findings/helm/fixed-name.ts'
import { createFinding } from '../../findings/rule.ts'
import { helmEventsOf } from '../../load/steps/helm-steps.ts'
import type { RenderedRelease } from '../../model/applications/helm-revision.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { kindOf, locationIn, nameOf, objectIdOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { ownTemplateOf, scalarsIn } from './chart-parts.ts'

/** A chart with one of these extends the cluster itself, and is installed once. */
const SINGLETON_KINDS: ReadonlySet<string> = new Set([
  'APIService',
  'CSIDriver',
  'CustomResourceDefinition',
  'GatewayClass',
  'IngressClass',
  'MutatingWebhookConfiguration',
  'Namespace',
  'StorageClass',
  'ValidatingWebhookConfiguration',
])

const WORKLOAD_KINDS: ReadonlySet<string> = new Set(['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob'])

export interface NamedRender {
  readonly manifests: readonly Manifest[]
  /** The values on top of the chart's defaults, in any structure. */
  readonly givenValues: unknown
  /** The ids of the objects that have been judged in another render. */
  readonly judgedIds?: ReadonlySet<string>
  /** Renders the same values with another release name. */
  readonly renderAsOther: () => readonly Manifest[]
}

/** Saves a render: each `name` at the depth of metadata.name uses the release, or a helper of `helm create` that does. */
function hasConventionalNames(template: string): boolean {
  const lines = template.match(/^ {2}name:.*/gm)
  return lines?.every((line) => /fullname|\.Release\.Name|serviceAccountName/i.test(line)) ?? false
}

/** Returns whether the values choose a name, so that a second release can choose another. */
function chosenNameTest({ chart }: RenderedRelease, givenValues: unknown): (name: string) => boolean {
  const given = scalarsIn(givenValues)
  const defaultNames = scalarsIn(chart.values).filter(({ path }) => /name|secret|configmap/i.test(String(path.at(-1))))
  const wholeNames = new Set([...defaultNames.map(({ value }) => value), ...given.flatMap(({ path }) => path)])
  const texts = given.flatMap(({ value }) => (typeof value === 'string' && value !== '' ? [value] : []))
  // A value may be a part of the name, or a whole manifest, as in `extraObjects`.
  return (name) =>
    wholeNames.has(name) || texts.some((text) => `-${name}-`.includes(`-${text}-`) || text.includes(`name: ${name}`))
}

/** The objects whose name may be fixed in a template that the user maintains. */
function namesInDoubt(
  release: RenderedRelease,
  objects: readonly Manifest[],
  render: NamedRender,
): readonly Manifest[] {
  const unconventional = objects.filter((manifest) => {
    if (render.judgedIds?.has(objectIdOf(manifest))) return false
    const template = ownTemplateOf(release, manifest)
    // With `lookup`, a template may leave out an object that exists.
    return template !== undefined && !hasConventionalNames(template) && !/\blookup\s/.test(template)
  })
  if (unconventional.length === 0) return []
  const isChosen = chosenNameTest(release, render.givenValues)
  return unconventional.filter((manifest) => !isChosen(nameOf(manifest)!))
}

/** Returns at most one finding. */
export function fixedNameFindings(release: RenderedRelease, render: NamedRender): readonly Finding[] {
  const { manifests } = render
  if (release.ownVersions.length === 0 || manifests.some((manifest) => SINGLETON_KINDS.has(kindOf(manifest)))) return []
  // Helm does not check who owns a hook.
  const objects = manifests.filter((manifest) => nameOf(manifest) !== undefined && helmEventsOf(manifest).length === 0)
  const workloads = objects.filter((manifest) => WORKLOAD_KINDS.has(kindOf(manifest)))
  const inDoubt = workloads.length > 0 ? namesInDoubt(release, objects, render) : []
  if (inDoubt.length === 0) return []
  const secondIds = new Set(render.renderAsOther().map(objectIdOf))
  const isFixed = (manifest: Manifest): boolean => secondIds.has(objectIdOf(manifest))
  if (workloads.some(isFixed) || objects.filter(isFixed).length > objects.length / 2) return []
  const [first, ...others] = inDoubt.filter(isFixed)
  if (!first) return []
  const location = locationIn(first, ['metadata', 'name'])
  return [createFinding(fixedNameRule, location, { type: 'name-ignores-release', others: others.map(titleOf) })]
}

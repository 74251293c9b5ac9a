/**
 * Finds the references of a chart that resolve only if the release has the name of the chart, which is kubefold's guess if nothing names
 * the release. It compares the references of two renders, and simulates nothing.
 */

import { containersOf } from '../../../api/pod-template.ts'
import { matchesSelector } from '../../../api/selector.ts'
import { isGuessWithoutPort } from '../../../links/addresses/addresses.ts'
import { isByName } from '../../../links/edge.ts'
import { connectionsOfContainer } from '../../deploy/calls/calls.ts'
import { resolve } from '../../deploy/calls/resolve.ts'
import { assumedReleaseNameRule } from '../../findings/helm/assumed-release-name.ts'
import { createFinding } from '../../findings/rule.ts'
import { quote } from '../../findings/wording.ts'
import { prepare } from '../../load/prepare/prepare.ts'
import { queriesOf } from '../../load/references/cluster-queries.ts'
import { edgesOf } from '../../load/references/edges.ts'
import { lookupIn, type ObjectLookup } from '../../load/references/lookup.ts'
import type { RenderedRelease } from '../../model/applications/helm-revision.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { controllerSpecOf } from '../../model/objects/controller-spec.ts'
import { type FieldPath, kindOf, locationIn, pathText, titleOf } from '../../model/objects/identity.ts'
import { indexManifests, type ManifestIndex } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { hasRollouts, type Workload } from '../../model/objects/workload.ts'
import { scalarsIn } from './chart-parts.ts'

/** A field that names or selects another object. */
interface Link {
  /** Identifies it among the links of its object, in any release. */
  readonly key: string
  /** Names it in a message. */
  readonly subject: string
  /** Where it is written. */
  readonly manifest: Manifest
  readonly path: FieldPath
  /** What it finds in the release, as a message names it. */
  readonly target: string | undefined
  readonly host?: string
}

interface ReleaseObjects {
  readonly index: ManifestIndex
  readonly lookup: ObjectLookup
}

function objectsOf(manifests: readonly Manifest[], namespace: string): ReleaseObjects {
  const loaded = { manifests, findings: [], assumptions: [] }
  const index = indexManifests(prepare(loaded, { namespace, variables: undefined }).manifests)
  return { index, lookup: lookupIn([queriesOf(index)]) }
}

function fieldLink(manifest: Manifest, path: FieldPath, target: string | undefined): Link {
  const subject = pathText(path)
  return { key: subject, subject, manifest, path, target }
}

const edgeLinks = ({ lookup }: ReleaseObjects, manifest: Manifest): readonly Link[] =>
  edgesOf(manifest).map((edge) => {
    if (!isByName(edge))
      return fieldLink(manifest, edge.path, lookup.selected(edge).length > 0 ? `its ${edge.kind}s` : undefined)
    const { target } = edge
    const exists = lookup.find(target).length + lookup.createdByOperators(target).length > 0
    return fieldLink(manifest, edge.path, exists ? `${target.kind} ${quote(target.name)}` : undefined)
  })

function ownSelectorLink({ manifest, object, labels }: Workload): Link {
  const matches = matchesSelector(controllerSpecOf(object).selector, labels)
  return fieldLink(manifest, ['spec', 'selector'], matches ? 'its Pod template' : undefined)
}

/** The host names in variables, arguments and mounted files. A word in a file that only may be a host is left out. */
const hostLinks = ({ index }: ReleaseObjects, workload: Workload): readonly Link[] =>
  containersOf(workload).flatMap((placed, containerIndex) =>
    connectionsOfContainer(workload, placed, [index]).flatMap((call, callIndex): readonly Link[] => {
      if (isGuessWithoutPort(call)) return []
      const { subject, manifest, path } = call.configValue
      const found = resolve(workload, call.host, [index])
      const service = found.type === 'unknown' || found.type === 'unknown-pod' ? undefined : found.service
      const shown = call.isSecret ? 'its Service' : `Service ${quote(service?.name ?? '')}`
      const key = `${containerIndex} ${callIndex} ${pathText(path)}`
      return [{ key, subject: `the host in ${subject}`, manifest, path, target: service && shown, host: call.host }]
    }),
  )

function linksOf(objects: ReleaseObjects, manifest: Manifest): readonly Link[] {
  const workload = objects.lookup.workloadOf(manifest)
  return [
    ...edgeLinks(objects, manifest),
    ...(workload && hasRollouts(workload) ? [ownSelectorLink(workload)] : []),
    ...(workload ? hostLinks(objects, workload) : []),
  ]
}

/** The links that find their target in `own`, and not in `other`. Helm orders objects by kind and template, so they pair up by position. */
function brokenLinks(own: ReleaseObjects, other: ReleaseObjects): readonly Link[] {
  const kindsOf = ({ index }: ReleaseObjects): string => index.manifests.map(kindOf).join()
  if (kindsOf(own) !== kindsOf(other)) return []
  return other.index.manifests.flatMap((manifest, position) => {
    const dangling = new Set(linksOf(other, manifest).flatMap(({ key, target }) => (target ? [] : key)))
    if (dangling.size === 0) return []
    return linksOf(own, own.index.manifests[position]!).filter(({ key, target }) => target && dangling.has(key))
  })
}

const ADDRESS_KEY = /host|url|uri|addr|endpoint|server|service/i

const RELEASE_NAME_ACTION = /\{\{-? *\$?\.Release\.Name *-?\}\}/g

/** Whether the values supply a host, which a template may then put into a longer text or pass to `tpl`. */
function hasAddress(values: unknown, host: string, releaseName: string): boolean {
  const wordsOf = (text: string): readonly string[] => text.replace(RELEASE_NAME_ACTION, releaseName).split(/[^\w-]/)
  return scalarsIn(values).some(
    ({ path, value }) => ADDRESS_KEY.test(String(path.at(-1))) && wordsOf(String(value)).includes(host.split('.')[0]!),
  )
}

/** Where the name is written. Undefined for the user's own values, which go with a release name that the user knows. */
function sourceOf(release: RenderedRelease, { manifest, path, host }: Link): 'template' | 'defaults' | undefined {
  const { files, values, chart } = release
  if (host !== undefined && hasAddress(values, host, release.name)) return undefined
  if (host !== undefined && hasAddress(chart.values, host, release.name)) return 'defaults'
  const { file } = locationIn(manifest, path).place
  const [name] = [...files].find(([, { source }]) => source === file) ?? []
  if (name === undefined) return undefined
  if (/(^|\/)templates\//.test(name)) return 'template'
  return /(^|\/)values\.yaml$/.test(name) ? 'defaults' : undefined
}

export interface OtherRelease {
  readonly name: string
  readonly manifests: () => readonly Manifest[]
}

/**
 * Returns at most one finding.
 *
 * If no release is named, the chart is rendered again under another name (see `otherNameFor` in chart-findings.ts).
 */
export function releaseNameFindings(release: RenderedRelease, other: OtherRelease): readonly Finding[] {
  const { isNamed, ownVersions, first, namespace, name } = release
  if (isNamed || ownVersions.length === 0 || first.manifests.length === 0) return []
  const broken = brokenLinks(objectsOf(first.manifests, namespace), objectsOf(other.manifests(), namespace))
  const inTemplates = broken.filter((link) => sourceOf(release, link) === 'template')
  const [link, ...others] = [...inTemplates, ...broken.filter((one) => sourceOf(release, one) === 'defaults')]
  if (!link) return []
  return [
    createFinding(assumedReleaseNameRule, locationIn(link.manifest, link.path), {
      type: 'breaks-in-other-release',
      subject: link.subject,
      target: link.target!,
      releaseName: name,
      otherReleaseName: other.name,
      others: [...new Set(others.map(({ subject, manifest }) => `${subject} of ${titleOf(manifest)}`))],
      isFromDefaults: inTemplates.length === 0,
    }),
  ]
}

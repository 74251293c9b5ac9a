/** Reads what a Skaffold file deploys, with and without each of its profiles, in the current schema and in the older `deploy.*` forms. */
import type { YamlNode } from '../../../std/yaml/node.ts'
import { atNode, entriesOf, isScalar, itemsOf, nodeAt, readDocuments, scalarAt, scalarsAt } from './ci-nodes.ts'
import { readHelm } from './helm.ts'
import { readSkaffoldArtifacts } from './image-builds.ts'
import { readKubectl } from './kubectl.ts'
import { type Call, doubting, namedAs, REPLACES_IMAGES } from './reading.ts'
import { expandGlob } from './repository.ts'
import { unknown } from './unknowns.ts'

const withTemplates = (text: string): string => text.replace(/\{\{.{0,200}?\}\}/g, (action) => unknown(action))

/** `image: {tag: 1}` as `image.tag=1`. */
function assignmentsOf(node: YamlNode | undefined, prefix = ''): readonly string[] {
  return entriesOf(node).flatMap(([key, value]) =>
    value.kind === 'mapping'
      ? assignmentsOf(value, `${prefix}${key}.`)
      : `${prefix}${key}=${isScalar(value) ? value.text : unknown(key)}`,
  )
}

function readRelease(call: Call, release: YamlNode): void {
  const chart = scalarAt(release, 'chartPath') ?? scalarAt(release, 'remoteChart')
  const flag = (name: string, field: string): readonly string[] =>
    scalarsAt(release, field).map((value) => `--${name}=${value}`)
  const assignments = [
    ...['setValues', 'setValueTemplates', 'overrides'].flatMap((field) => assignmentsOf(nodeAt(release, field))),
    ...['artifactOverrides', 'setFiles'].flatMap((field) =>
      assignmentsOf(nodeAt(release, field)).map((assignment) => `${assignment.split('=')[0]}=${unknown(field)}`),
    ),
  ]
  const words = [
    ...['helm', 'upgrade', scalarAt(release, 'name') ?? unknown('name'), chart ?? unknown('chart')],
    ...[flag('values', 'valuesFiles'), flag('namespace', 'namespace'), flag('repo', 'repo')].flat(),
    ...flag('create-namespace', 'createNamespace'),
    ...assignments.map((assignment) => `--set=${assignment}`),
  ]
  readHelm({ ...atNode(call, release), words: words.map(withTemplates) })
}

function applyPaths(call: Call, flag: '-f' | '-k', paths: YamlNode | undefined, namespace: string | undefined): void {
  const flags = namespace === undefined ? [] : ['-n', withTemplates(namespace)]
  for (const path of itemsOf(paths).filter(isScalar))
    readKubectl({ ...atNode(call, path), words: ['kubectl', 'apply', '-R', flag, withTemplates(path.text), ...flags] })
}

/** A patch of a profile replaces a field by its path. Other values may name a source too, but not how it is deployed. */
function readPatch(call: Call, patch: YamlNode, namespace: string | undefined): void {
  const path = scalarAt(patch, 'path') ?? ''
  const value = nodeAt(patch, 'value')
  if (/\/kustomize\/paths?(?:\/[\d-]+)?$/.test(path)) applyPaths(call, '-k', value, namespace)
  if (/\/(?:rawYaml|kubectl\/manifests)(?:\/[\d-]+)?$/.test(path)) applyPaths(call, '-f', value, namespace)
  if (/\/releases(?:\/[\d-]+)?$/.test(path)) for (const release of itemsOf(value)) readRelease(call, release)
}

function readConfiguration(call: Call, node: YamlNode, inherited: string | undefined): string | undefined {
  readSkaffoldArtifacts(call, node)
  const manifests = nodeAt(node, 'manifests')
  const deploy = nodeAt(node, 'deploy')
  const namespace = ['kubectl', 'kustomize'].map((tool) => scalarAt(deploy, tool, 'defaultNamespace')).find(Boolean)
  const inNamespace = namespace ?? inherited
  applyPaths(call, '-f', nodeAt(manifests, 'rawYaml') ?? nodeAt(deploy, 'kubectl', 'manifests'), inNamespace)
  applyPaths(call, '-f', nodeAt(manifests, 'kpt'), inNamespace)
  for (const section of [manifests, deploy]) {
    const kustomize = nodeAt(section, 'kustomize')
    const paths = nodeAt(kustomize, 'paths') ?? nodeAt(kustomize, 'path')
    applyPaths(call, '-k', paths ?? (kustomize && { ...kustomize, kind: 'string', text: '.' }), inNamespace)
    for (const release of itemsOf(nodeAt(section, 'helm', 'releases'))) readRelease(call, release)
  }
  for (const patch of itemsOf(nodeAt(node, 'patches'))) readPatch(call, patch, inNamespace)
  return inNamespace
}

/** The fields that are read above, and those that change no object. */
const UNDERSTOOD_FIELD =
  /^(?:manifests|deploy|rawYaml|kubectl|kustomize|paths?|helm|releases|name|namespace|defaultNamespace|createNamespace|chartPath|valuesFiles|wait|statusCheck\w*|kubeContext|profiles)$/

/** The keys below these fields are not Skaffold's, or concern no manifest. */
const UNDERSTOOD_SUBTREE =
  /^(?:apiVersion|kind|metadata|setValues|setValueTemplates|overrides|activation|portForward|test|build)$/

const isUnderstood = (node: YamlNode): boolean =>
  itemsOf(node)
    .flatMap(entriesOf)
    .every(([key, value]) => UNDERSTOOD_SUBTREE.test(key) || (UNDERSTOOD_FIELD.test(key) && isUnderstood(value)))

function withSettingsDoubts(call: Call, root: YamlNode): Call {
  if (!isUnderstood(root)) return doubting(call, 'Skaffold has settings that are not understood')
  const builds = [root, ...itemsOf(nodeAt(root, 'profiles'))].some((node) => nodeAt(node, 'build'))
  return builds ? doubting(call, REPLACES_IMAGES) : call
}

export function readSkaffold(outer: Call, text: string): void {
  readDocuments(outer, text, (inDocument, root) =>
    namedAs(outer.reading, 'skaffold', () => {
      const call = withSettingsDoubts(inDocument, root)
      if (!scalarAt(root, 'apiVersion')?.startsWith('skaffold/')) return
      const namespace = readConfiguration(call, root, undefined)
      const hasSources = nodeAt(root, 'manifests') ?? nodeAt(root, 'requires')
      const deployers = entriesOf(nodeAt(root, 'deploy')).filter(
        ([tool, one]) => tool !== 'kubectl' || nodeAt(one, 'manifests'),
      )
      // Without any, Skaffold applies its default.
      if (
        !hasSources &&
        deployers.length === 0 &&
        expandGlob(call.reading.repository, `${call.shell.folder}/k8s/*.yaml`).length > 0
      )
        applyPaths(call, '-f', { ...root, kind: 'string', text: 'k8s/*.yaml' }, namespace)
      for (const profile of itemsOf(nodeAt(root, 'profiles'))) readConfiguration(call, profile, namespace)
    }),
  )
}

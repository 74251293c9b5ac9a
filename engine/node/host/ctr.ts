/**
 * `ctr`, containerd's own client, used to import images without a registry. Kubernetes uses the containerd namespace
 * `k8s.io`; the kubelet does not see images in any other.
 *
 * Upstream: cmd/ctr of github.com/containerd/containerd/v2
 * Left out: everything except images and container info; removing images; storage in other namespaces; the sandbox
 * image; platforms other than the machine's.
 */

import type { ImageContent } from '../../images/registry/image-content.ts'
import { isBadReference, parseImage } from '../../images/registry/image-reference.ts'
import { fetchImage } from '../../images/registry/registry.ts'
import { absolutePath, afterInput, type Command, type CommandHost, type Finished } from '../../shell/command.ts'
import { sortedValues } from '../../std/sorted.ts'
import { alignRows } from '../../std/table.ts'
import { timestamp } from '../../std/time.ts'
import type { PodRecord } from '../kubelet/pod-record.ts'
import { recordsIn } from '../kubelet/resting-pod.ts'
import { nodeChanged } from '../node.ts'
import { imageIn } from '../podman/archives.ts'
import { inRegistry } from '../podman/registries.ts'
import type { NodeHost } from '../programs/node-host.ts'
import { type ImageOnDisk, withImage } from '../runtime/image-store.ts'
import { sandboxId } from '../runtime/sandbox-id.ts'
import type { Turn } from '../turn.ts'
import { SANDBOX_IMAGE } from './files.ts'
import { noRuntimeAt, SOCKET } from './kubelet-problem.ts'
import { containerSpec, runtimeLabels, sandboxSpec } from './runtime-spec.ts'
import { runtimeTypeOf } from './runtimes.ts'
import { isUp, servicesOf } from './service.ts'

const CLUSTER = 'k8s.io'

interface Question {
  readonly turn: Turn
  readonly host: CommandHost
  readonly namespace: string
  readonly isCluster: boolean
  readonly operands: readonly string[]
  readonly isQuiet: boolean
  /** The content of stdin. */
  readonly input: string
}

type Verb = (question: Question) => Finished

const fail = (why: string): Finished => ({ err: `ctr: ${why}\n`, code: 1 })

const UNITS = ['B', 'KiB', 'MiB', 'GiB']

function sizeText(bytes: number): string {
  const unit = Math.min(Math.floor(Math.log2(Math.max(bytes, 1)) / 10), UNITS.length - 1)
  return `${(bytes / 2 ** (10 * unit)).toFixed(1)} ${UNITS[unit]}`
}

const tableOf = (rows: readonly (readonly string[])[], minimum: number, padding: number): string =>
  alignRows(
    rows.map((row) => [...row, '']),
    { minimum, padding },
  )

interface Named {
  readonly name: string
  readonly image: ImageOnDisk
}

/** Lists every image reference. The CRI plugin also registers each image under its ID. */
const namesOn = ({ machine }: Turn): readonly Named[] =>
  sortedValues(machine.images)
    .flatMap((image) => [...image.names, image.imageId].map((name) => ({ name, image })))
    .sort((one, other) => (one.name < other.name ? -1 : 1))

const INDEX = 'application/vnd.oci.image.index.v1+json'
const MANIFEST = 'application/vnd.oci.image.manifest.v1+json'

/** Locally built images have a single-platform manifest; all others have an index. */
const typeOf = ({ tree }: ImageContent): string => (tree ? MANIFEST : INDEX)

function listImages({ turn, isCluster, isQuiet }: Question): Finished {
  const found = isCluster ? namesOn(turn) : []
  if (isQuiet) return { out: found.map(({ name }) => `${name}\n`).join('') }
  const rows = found.map(({ name, image: { content, digest, sizeBytes } }) => [
    name,
    typeOf(content),
    digest,
    sizeText(sizeBytes),
    'linux/amd64',
    'io.cri-containerd.image=managed',
  ])
  return { out: tableOf([['REF', 'TYPE', 'DIGEST', 'SIZE', 'PLATFORMS', 'LABELS'], ...rows], 1, 1) }
}

function keep(turn: Turn, images: Turn['machine']['images']): void {
  turn.machine = { ...turn.machine, images }
  nodeChanged(turn)
}

function importImage({ turn, host, isCluster, operands: [file = ''], input }: Question): Finished {
  const text = file === '-' ? input : host.files.read(absolutePath(host.directory, file))
  if (typeof text !== 'string') return fail(`open ${file}: no such file or directory`)
  const image = imageIn(text)
  if (!image) return fail('unrecognized image format')
  const day = timestamp(host.now()).slice(0, 10)
  const names = image.names.length > 0 ? image.names : [`import-${day}@sha256:${image.id}`]
  const said = names.map((name) => {
    const reference = parseImage(name)
    if (isBadReference(reference)) return ''
    const content = inRegistry(image, reference)
    if (isCluster) keep(turn, withImage(turn.machine.images, content, reference.name))
    return `${name.padEnd(40).slice(0, 40)}\tsaved\t\n${MANIFEST} ${content.digest}\n`
  })
  return { out: `${said.join('')}Completed import\telapsed: 0.1 s\ttotal:   0.0 B\t(0.0 B/s)\t\n` }
}

function pullImage({ turn, isCluster, operands: [name = ''] }: Question): Finished {
  const reference = parseImage(name)
  const first = name.split('/')[0]!
  if (isBadReference(reference) || !/[.:]/.test(first) || !name.includes('/'))
    return fail(`failed to resolve reference "${name}": object required`)
  const { images, mirror, identity } = turn.machine
  const fetched = fetchImage(reference, mirror, undefined, identity.nameserver)
  if ('problem' in fetched) return fail(fetched.problem)
  if (isCluster) keep(turn, withImage(images, fetched.image, reference.name))
  return { out: `${name.padEnd(40).slice(0, 40)}\tsaved\t\n${typeOf(fetched.image)} ${fetched.image.digest}\n` }
}

function tagImage({ turn, isCluster, operands: [name = '', ...others] }: Question): Finished {
  const found = isCluster && namesOn(turn).find((one) => one.name === name)
  if (!found) return fail(`image "${name}": not found`)
  for (const other of others) keep(turn, withImage(turn.machine.images, found.image.content, other))
  return { out: others.map((other) => `${other}\n`).join('') }
}

/** A containerd container. Sandboxes are containers too. */
interface Contained {
  readonly ID: string
  readonly Labels: object
  readonly Image: string
  readonly Runtime: { readonly Name: string }
  readonly CreatedAt: string
  readonly Spec: object
}

function containedOf(turn: Turn, record: PodRecord): readonly Contained[] {
  const { pod, runtime } = record
  const Runtime = { Name: runtimeTypeOf(turn, pod) }
  const sandboxes = runtime.sandboxes.toReversed().map((sandbox) => {
    const ID = sandboxId(turn, pod, sandbox.attempt)
    const Labels = { 'io.cri-containerd.kind': 'sandbox', ...runtimeLabels(pod) }
    const CreatedAt = timestamp(sandbox.createdAt)
    return { ID, Labels, Image: SANDBOX_IMAGE, Runtime, CreatedAt, Spec: sandboxSpec(turn.machine, pod, ID) }
  })
  const containers = runtime.containers.toReversed().map((container) => ({
    ID: container.id,
    Labels: { 'io.cri-containerd.kind': 'container', ...runtimeLabels(pod, container.name) },
    Image: container.imageName,
    Runtime,
    CreatedAt: timestamp(container.createdAt),
    Spec: containerSpec(turn.machine, record, container),
  }))
  return [...sandboxes, ...containers]
}

/** Lists containers grouped by Pod, sandbox first. */
const containedIn = ({ turn, isCluster }: Question): readonly Contained[] =>
  isCluster ? recordsIn(turn.machine).flatMap((record) => containedOf(turn, record)) : []

function listContainers(question: Question): Finished {
  const found = containedIn(question)
  if (question.isQuiet) return { out: found.map(({ ID }) => `${ID}\n`).join('') }
  const rows = found.map(({ ID, Image, Runtime }) => [ID, Image, Runtime.Name])
  return { out: tableOf([['CONTAINER', 'IMAGE', 'RUNTIME'], ...rows], 4, 4) }
}

/** Unlike crictl, this requires the full ID. */
function tellContainer(question: Question): Finished {
  const [id] = question.operands
  if (!id) return fail('container id must be provided: invalid argument')
  const found = containedIn(question).find(({ ID }) => ID === id)
  if (!found) return fail(`container "${id}" in namespace "${question.namespace}": not found`)
  return { out: `${JSON.stringify(found, null, 4)}\n` }
}

const listNamespaces: Verb = ({ isQuiet }) => ({
  out: isQuiet
    ? `${CLUSTER}\n`
    : tableOf(
        [
          ['NAME', 'LABELS'],
          [CLUSTER, ''],
        ],
        1,
        1,
      ),
})

/** Command groups with their aliases. */
const GROUPS: readonly (readonly [names: RegExp, verbs: Readonly<Record<string, Verb>>])[] = [
  [/^(?:images?|i)$/, { ls: listImages, list: listImages, import: importImage, pull: pullImage, tag: tagImage }],
  [/^(?:containers?|c)$/, { ls: listContainers, list: listContainers, info: tellContainer }],
  [/^(?:namespaces?|ns)$/, { ls: listNamespaces, list: listNamespaces }],
]

const KNOWN = 'images with ls, import, pull and tag, containers with ls and info, and namespaces ls'

/** Ignored flags that take a value. */
const WITH_VALUE = /^--?(?:a|address|timeout|connect-timeout|platform|base-name|snapshotter|label|u|user)$/

interface Line {
  readonly namespace: string
  readonly words: readonly string[]
  readonly flags: readonly string[]
}

function lineOf({ argv, environment }: CommandHost): Line {
  let namespace = environment.CONTAINERD_NAMESPACE ?? 'default'
  const words: string[] = []
  const flags: string[] = []
  for (let i = 1; i < argv.length; i++) {
    const word = argv[i]!
    const own = /^--?n(?:amespace)?(?:=(.*))?$/.exec(word)
    if (own) namespace = own[1] ?? argv[++i] ?? ''
    else if (WITH_VALUE.test(word)) i++
    else if (word !== '-' && word.startsWith('-')) flags.push(word)
    else words.push(word)
  }
  return { namespace, words, flags }
}

const readsInput = (host: CommandHost): boolean => {
  const { words } = lineOf(host)
  return words[1] === 'import' && words[2] === '-'
}

export const ctr = (program: NodeHost): Command<string> =>
  afterInput(readsInput, (input, host) => {
    const { turn } = program.kernel()
    const { namespace, words, flags } = lineOf(host)
    const [group = '', name = '', ...operands] = words
    if (!isUp(servicesOf(turn.machine).containerd)) return fail(noRuntimeAt(SOCKET))
    const verbs = GROUPS.find(([names]) => names.test(group))?.[1] ?? {}
    if (!Object.hasOwn(verbs, name)) return { err: `ctr: kubefold models only ${KNOWN}\n`, code: 1 }
    const isQuiet = flags.some((flag) => /^--?q(?:uiet)?$/.test(flag))
    return verbs[name]!({ turn, host, namespace, isCluster: namespace === CLUSTER, operands, isQuiet, input })
  })

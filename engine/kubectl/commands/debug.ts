/**
 * `kubectl debug`: adds an ephemeral container to a running Pod, creates a modified copy of a Pod, or starts a Pod on a
 * node with the host file system at /host.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/debug
 */
import { randomSuffix } from '../../std/draw.ts'
import { goQuote } from '../../std/go-text.ts'
import { type TreeMap, treeAt, withoutKey } from '../../std/tree.ts'
import { type Attachment, beginAttachment, followAttachment } from '../attach.ts'
import type { Command, Ending, Invocation } from '../command.ts'
import { typeThenNames } from '../complete-values.ts'
import { mapAt } from '../describe/text.ts'
import { groupVersion } from '../discovery.ts'
import { isRefusal, type Refusal, refuse } from '../refusal.ts'
import { ask, complain, say } from '../session.ts'
import { findObjects, namespaceOf, type Target } from '../targets.ts'
import {
  customContainer,
  customized,
  customProblem,
  maps,
  PROFILES,
  profiled,
  profiledPod,
  type Style,
} from './debug/profile.ts'
import { isImageName } from './run.ts'

function copyProblem({ flags }: Invocation, words: readonly string[]): Refusal | undefined {
  const [image, container] = [flags.text('image'), flags.text('container')]
  if (flags.text('copy-to')) {
    if (!image && flags.list('set-image').length === 0 && words.length === 0)
      return refuse('you must specify --image, --set-image or command arguments.')
    return words.length > 0 && !container && !image
      ? refuse('you must specify an existing container or a new image when specifying args.')
      : undefined
  }
  if (flags.on('replace')) return refuse('--replace may only be used with --copy-to.')
  if (flags.on('same-node')) return refuse('--same-node may only be used with --copy-to.')
  if (flags.list('set-image').length > 0) return refuse('--set-image may only be used with --copy-to.')
  return image ? undefined : refuse('you must specify --image when not using --copy-to.')
}

const POLICIES = ['', 'Always', 'IfNotPresent', 'Never']

function imageProblem({ flags }: Invocation, names: readonly string[]): Refusal | undefined {
  const image = flags.text('image')
  const policy = flags.text('image-pull-policy')
  if (image && !isImageName(image)) return refuse(`invalid image name ${goQuote(image)}: invalid reference format`)
  if (names.length === 0 && flags.list('filename').length === 0) return refuse('NAME or filename is required for debug')
  if (!POLICIES.includes(policy)) return refuse(`invalid image pull policy: ${policy}`)
  const odd = flags.list('set-image').find((pair) => !isImageName(pair.slice(pair.indexOf('=') + 1)))
  if (odd === undefined) return undefined
  const [name = '', other = ''] = [odd.slice(0, odd.indexOf('=')), odd.slice(odd.indexOf('=') + 1)]
  return refuse(`invalid image name ${goQuote(other)} for container ${goQuote(name)}: invalid reference format`)
}

function problemWith(invocation: Invocation, names: readonly string[], words: readonly string[]): Refusal | undefined {
  const { flags, session } = invocation
  if (flags.given('attach') && flags.on('attach') && !flags.text('image') && !flags.text('container'))
    return refuse('you must specify --container or create a new container using --image in order to attach.')
  const problem = copyProblem(invocation, words) ?? imageProblem(invocation, names)
  if (problem) return problem
  const target = flags.text('target')
  if (target && flags.text('copy-to'))
    return refuse('--target is incompatible with --copy-to. Use --share-processes instead.')
  if (target && !flags.on('quiet')) say(session, targeting(target))
  return flags.on('tty') && !flags.on('stdin')
    ? refuse('-i/--stdin is required for containers with -t/--tty=true')
    : undefined
}

interface Debugging {
  readonly invocation: Invocation
  /** The arguments after `--`. */
  readonly words: readonly string[]
  /** The partial container spec from --custom. */
  readonly custom: TreeMap | undefined
}

const suffix = ({ session }: Invocation, what: string): string =>
  randomSuffix(session.client.draw, what, session.client.now)

function containerName({ invocation }: Debugging): string {
  const { flags, session } = invocation
  const given = flags.text('container')
  if (given) return given
  const name = `debugger-${suffix(invocation, 'debugger')}`
  if (!flags.on('quiet')) say(session, `Defaulting debug container name to ${name}.\n`)
  return name
}

const commandOf = ({ invocation: { flags }, words }: Debugging): TreeMap =>
  words.length === 0 ? {} : { [flags.on('arguments-only') ? 'args' : 'command']: words }

const variablesOf = ({ flags }: Invocation): readonly TreeMap[] =>
  flags.list('env').map((pair) => ({ name: pair.split('=')[0]!, value: pair.slice(pair.indexOf('=') + 1) }))

/** Applies the container flags to an existing or new container. */
function changedContainer(debugging: Debugging, container: TreeMap): TreeMap {
  const { invocation, words } = debugging
  const { flags } = invocation
  const env = variablesOf(invocation)
  const policy = flags.text('image-pull-policy')
  const isCommand = words.length > 0 && !flags.on('arguments-only')
  return {
    ...(isCommand ? withoutKey(container, 'args') : container),
    ...commandOf(debugging),
    ...(env.length > 0 && { env }),
    ...(flags.text('image') && { image: flags.text('image') }),
    ...(policy && { imagePullPolicy: policy }),
    stdin: flags.on('stdin'),
    tty: flags.on('tty'),
  }
}

/** Applies the debug profile and then --custom to the container. */
function finished({ invocation: { flags }, custom }: Debugging, container: TreeMap, style: Style): TreeMap | Refusal {
  const { stdin, tty, ...rest } = profiled(container, flags.text('profile'), style)
  return customized({ ...rest, ...(stdin && { stdin }), ...(tty && { tty }) }, custom)
}

const newContainer = (debugging: Debugging, name: string): TreeMap =>
  changedContainer(debugging, { name, terminationMessagePolicy: 'File' })

/** Attaches to the new container if --attach or --stdin requests it. */
function attachTo({ flags, session }: Invocation, name: string, container: string, isEphemeral = false): Ending {
  const attaches = flags.given('attach') ? flags.on('attach') : flags.on('stdin')
  if (!attaches) return undefined
  const attachment: Attachment = {
    namespace: namespaceOf(session),
    name,
    container,
    stdin: flags.on('stdin'),
    tty: flags.on('tty'),
    quiet: flags.on('quiet'),
    isEphemeral,
    removes: false,
    tellsEnd: false,
    until: Number.MAX_SAFE_INTEGER,
  }
  return beginAttachment(session, attachment)
}

const podsPath = ({ session }: Invocation): string => `/api/v1/namespaces/${namespaceOf(session)}/pods`

function create(invocation: Invocation, pod: TreeMap): TreeMap | Refusal {
  const question = { method: 'POST' as const, path: podsPath(invocation), contentType: 'application/json', body: pod }
  return ask(invocation.session, question)
}

const NOT_ROOT =
  'Warning: Non-root user is configured for the entire target Pod, and some capabilities granted by debug profile may not work. Please consider using "--custom" with a custom profile that specifies "securityContext.runAsUser: 0".\n'

/** Warns that added capabilities may not work when the Pod runs as a non-root user. */
function warnOfUser({ session }: Invocation, pod: TreeMap, container: TreeMap | undefined): void {
  const { privileged, capabilities, runAsUser } = mapAt(container, 'securityContext')
  const isGranted = privileged === true || treeAt(capabilities, 'add') !== undefined
  if (isGranted && treeAt(pod, 'spec', 'securityContext', 'runAsUser') && runAsUser !== 0) complain(session, NOT_ROOT)
}

/** The `$setElementOrder` list: existing ephemeral containers, then the new one. */
const namesOf = (object: TreeMap, container: string): readonly TreeMap[] =>
  [...maps(treeAt(object, 'spec', 'ephemeralContainers')), { name: container }].map(({ name }) => ({ name: name! }))

const targeting = (target: string): string =>
  `Targeting container "${target}". If you don't see processes from this container it may be because the container runtime doesn't support this feature.\n`

function joinPod(debugging: Debugging, { name, object }: Target): Ending {
  const { invocation } = debugging
  const { flags, session } = invocation
  const target = flags.text('target')
  const container = containerName(debugging)
  // If an ephemeral container has this name, upstream tries to modify it and the server rejects the patch.
  const known = maps(treeAt(object, 'spec', 'ephemeralContainers')).find((one) => one.name === container)
  const added = finished(debugging, known ?? newContainer(debugging, container), 'joins')
  if (isRefusal(added)) return added
  warnOfUser(invocation, object, added)
  const changed = ask(session, {
    method: 'PATCH',
    path: `${podsPath(invocation)}/${name}/ephemeralcontainers`,
    contentType: 'application/strategic-merge-patch+json',
    body: {
      spec: {
        '$setElementOrder/ephemeralContainers': namesOf(object, container),
        ephemeralContainers: [{ ...added, ...(target && { targetContainerName: target }) }],
      },
    },
  })
  return isRefusal(changed) ? changed : attachTo(invocation, name, container, true)
}

/** Applies --set-image pairs such as `main=nginx:1.28`. `*` matches all containers. */
function withImages(containers: readonly TreeMap[], images: readonly string[]): readonly TreeMap[] {
  const wanted = new Map(images.map((pair) => [pair.split('=')[0]!, pair.slice(pair.indexOf('=') + 1)]))
  return containers.map((container) => {
    const image = wanted.get(String(container.name)) ?? wanted.get('*')
    return image === undefined ? container : { ...container, image }
  })
}

const CONTAINERS = ['containers', 'initContainers'] as const

interface Copied {
  readonly pod: TreeMap
  /** The debug container's name. Empty if only images were changed. */
  readonly name: string
}

/** Adds the debug container to the copy, or modifies the existing container of that name. */
function withDebugger(debugging: Debugging, pod: TreeMap): Copied | Refusal {
  const { invocation } = debugging
  const { flags } = invocation
  const spec = pod.spec as TreeMap
  const list = CONTAINERS.find((field) => maps(spec[field]).some(({ name }) => name === flags.text('container')))
  if (!list && !flags.text('image'))
    return flags.list('set-image').length > 0
      ? { pod, name: '' }
      : refuse('you must specify image when creating new container')
  const name = list ? flags.text('container') : containerName(debugging)
  const containers = list ? maps(spec[list]) : [...maps(spec.containers), { name, terminationMessagePolicy: 'File' }]
  const known = containers.find((container) => container.name === name)!
  const made = finished(debugging, changedContainer(debugging, known), 'copy')
  if (isRefusal(made)) return made
  const all = containers.map((container) => (container === known ? made : container))
  return { pod: profiledPod({ ...pod, spec: { ...spec, [list ?? 'containers']: all } }, flags, 'copy'), name }
}

function copyPod(debugging: Debugging, { name: original, object }: Target): Ending {
  const { invocation } = debugging
  const { flags, session } = invocation
  const { nodeName, ephemeralContainers: _joined, ...spec } = object.spec as TreeMap
  const { labels, annotations, namespace } = mapAt(object, 'metadata')
  const name = flags.text('copy-to')
  const copy = withDebugger(debugging, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: namespace!, ...(labels && { labels }), ...(annotations && { annotations }) },
    spec: {
      ...spec,
      containers: withImages(maps(spec.containers), flags.list('set-image')),
      ...(flags.on('same-node') && nodeName && { nodeName }),
      ...(flags.given('share-processes') && { shareProcessNamespace: flags.on('share-processes') }),
    },
  })
  if (isRefusal(copy)) return copy
  const containers = CONTAINERS.flatMap((field) => maps(treeAt(copy.pod, 'spec', field)))
  warnOfUser(
    invocation,
    object,
    containers.find((container) => container.name === copy.name),
  )
  const created = create(invocation, copy.pod)
  if (isRefusal(created)) return created
  const gone =
    flags.on('replace') &&
    ask(session, { method: 'DELETE', path: `${podsPath(invocation)}/${original}`, body: AT_ONCE })
  return isRefusal(gone) ? gone : attachTo(invocation, name, copy.name)
}

const AT_ONCE = { kind: 'DeleteOptions', apiVersion: 'v1', gracePeriodSeconds: 0 }

function standOn(debugging: Debugging, { name: node }: Target): Ending {
  const { invocation } = debugging
  const { flags, session } = invocation
  const name = `node-debugger-${node}-${suffix(invocation, 'node debugger')}`
  const container = flags.text('container') || 'debugger'
  if (!flags.on('quiet')) say(session, `Creating debugging pod ${name} with container ${container} on node ${node}.\n`)
  const made = finished(debugging, newContainer(debugging, container), 'node')
  if (isRefusal(made)) return made
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { 'app.kubernetes.io/managed-by': 'kubectl-debug' } },
    spec: { containers: [made], nodeName: node, restartPolicy: 'Never', tolerations: [{ operator: 'Exists' }] },
  }
  const created = create(invocation, profiledPod(pod, flags, 'node'))
  return isRefusal(created) ? created : attachTo(invocation, name, container)
}

const LEGACY =
  '--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to specify other profile, for example "--profile=general".\n'

function run(invocation: Invocation): Ending {
  const { args, dashAt, flags, session } = invocation
  const names = dashAt < 0 ? args : args.slice(0, dashAt)
  const words = dashAt < 0 ? [] : args.slice(dashAt)
  if (!(flags.text('profile') in PROFILES)) return refuse(`unknown profile: ${flags.text('profile')}`)
  const custom = customContainer(session, flags.text('custom'))
  if (isRefusal(custom)) return custom
  const problem = problemWith(invocation, names, words) ?? customProblem(custom)
  if (problem) return problem
  if (flags.text('profile') === 'legacy') complain(session, LEGACY)
  const found = findObjects(session, { args: names, defaultType: 'pods', filenames: flags.list('filename') })
  if (isRefusal(found)) return found
  const [target] = found.targets
  if (found.refusals[0] || !target) return found.refusals[0]
  const debugging: Debugging = { invocation, words, custom }
  const { kind } = target.resource
  if (kind === 'Node') return standOn(debugging, target)
  if (kind !== 'Pod') return refuse(`"${groupVersion(target.resource)}, Kind=${kind}" not supported by debug`)
  return flags.text('copy-to') ? copyPod(debugging, target) : joinPod(debugging, target)
}

export const debugCommand: Command = {
  name: 'debug',
  usage: '(POD | TYPE[[.VERSION].GROUP]/NAME) [ -- COMMAND [args...] ]',
  short: 'Create debugging sessions for troubleshooting workloads and nodes',
  group: 'Troubleshooting and Debugging Commands',
  help: 'Run a debug container in a Pod (as an ephemeral container), in a copy of a Pod, or on a node.',
  examples: [
    'kubectl debug web -it --image=busybox',
    'kubectl debug web -it --copy-to=web-copy --container=web -- sh',
    'kubectl debug node/node-1 -it --image=busybox',
  ],
  flags: {
    'arguments-only': { kind: 'bool', help: 'What follows -- are arguments, not a command.' },
    attach: { kind: 'bool', help: 'Attach to the new container.' },
    container: { kind: 'string', short: 'c', help: 'The name of the new container.' },
    'copy-to': { kind: 'string', help: 'Copy the Pod under this name.' },
    custom: { kind: 'string', help: 'A file with more fields of the container.' },
    env: { kind: 'pairs', help: 'Variables of the container.' },
    filename: { kind: 'stringSlice', short: 'f', help: 'A file that names the object.' },
    image: { kind: 'string', help: 'The image of the container.' },
    'image-pull-policy': { kind: 'string', help: 'When to pull the image.' },
    'keep-annotations': { kind: 'bool', help: 'Copy annotations.' },
    'keep-init-containers': { kind: 'bool', default: 'true', help: 'Copy init containers.' },
    'keep-labels': { kind: 'bool', help: 'Copy labels.' },
    'keep-liveness': { kind: 'bool', help: 'Copy liveness probes.' },
    'keep-readiness': { kind: 'bool', help: 'Copy readiness probes.' },
    'keep-startup': { kind: 'bool', help: 'Copy startup probes.' },
    profile: {
      kind: 'string',
      default: 'general',
      help: `The debug profile: ${Object.keys(PROFILES).join(', ')}.`,
    },
    quiet: { kind: 'bool', short: 'q', help: 'Suppress informational messages.' },
    replace: { kind: 'bool', help: 'Delete the original, with --copy-to.' },
    'same-node': { kind: 'bool', help: 'Put the copy on the same node.' },
    'set-image': { kind: 'pairs', help: 'Other images for the copy.' },
    'share-processes': {
      kind: 'bool',
      default: 'true',
      help: 'Share the process namespace between the containers of the copy.',
    },
    stdin: { kind: 'bool', short: 'i', help: 'Pass standard input on.' },
    target: { kind: 'string', help: 'The container whose process namespace to join.' },
    tty: { kind: 'bool', short: 't', help: 'Give the container a terminal.' },
  },
  run,
  follow: followAttachment,
  complete: typeThenNames,
}

/**
 * `kubectl debug`: adds an ephemeral container to a running Pod, creates a modified copy of a Pod, or starts a Pod on a
 * node with the host file system at /host.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/debug
 */

import { APP_MANAGED_BY_LABEL } from '../../api/well-known-names.ts'
import { randomSuffix } from '../../std/draw.ts'
import { goQuote } from '../../std/go-text.ts'
import { type JsonObject, jsonAtPath, withoutKey } from '../../std/json-value.ts'
import { hasOwn } from '../../std/own.ts'
import { type Attachment, beginAttachment, followAttachment } from '../attach.ts'
import type { Command, CommandResult, Invocation } from '../command.ts'
import { typeThenNames } from '../complete-values.ts'
import { groupVersion } from '../discovery.ts'
import { isKubectlError, type KubectlError, kubectlError } from '../errors.ts'
import { mapAt } from '../object-fields.ts'
import { findObjects, namespaceOf, type Target } from '../resource-builder.ts'
import { requestObject, writeStderr, writeStdout } from '../session.ts'
import {
  applyContainerProfile,
  applyCustomProfile,
  applyPodProfile,
  type DebugStyle,
  objectsIn,
  PROFILES,
  readCustomProfile,
  validateCustomProfile,
} from './debug/profile.ts'
import { isImageName } from './run.ts'

function validateCopyFlags({ flags }: Invocation, commandArgs: readonly string[]): KubectlError | undefined {
  const image = flags.text('image')
  const container = flags.text('container')
  if (flags.text('copy-to')) {
    if (!image && flags.list('set-image').length === 0 && commandArgs.length === 0)
      return kubectlError('you must specify --image, --set-image or command arguments.')
    return commandArgs.length > 0 && !container && !image
      ? kubectlError('you must specify an existing container or a new image when specifying args.')
      : undefined
  }
  if (flags.on('replace')) return kubectlError('--replace may only be used with --copy-to.')
  if (flags.on('same-node')) return kubectlError('--same-node may only be used with --copy-to.')
  if (flags.list('set-image').length > 0) return kubectlError('--set-image may only be used with --copy-to.')
  return image ? undefined : kubectlError('you must specify --image when not using --copy-to.')
}

const POLICIES = ['', 'Always', 'IfNotPresent', 'Never']

function validateImageFlags({ flags }: Invocation, names: readonly string[]): KubectlError | undefined {
  const image = flags.text('image')
  const policy = flags.text('image-pull-policy')
  if (image && !isImageName(image))
    return kubectlError(`invalid image name ${goQuote(image)}: invalid reference format`)
  if (names.length === 0 && flags.list('filename').length === 0)
    return kubectlError('NAME or filename is required for debug')
  if (!POLICIES.includes(policy)) return kubectlError(`invalid image pull policy: ${policy}`)
  const invalid = flags.list('set-image').find((pair) => !isImageName(pair.slice(pair.indexOf('=') + 1)))
  if (invalid === undefined) return undefined
  const name = invalid.slice(0, invalid.indexOf('='))
  const other = invalid.slice(invalid.indexOf('=') + 1)
  return kubectlError(`invalid image name ${goQuote(other)} for container ${goQuote(name)}: invalid reference format`)
}

function validateOptions(
  invocation: Invocation,
  names: readonly string[],
  commandArgs: readonly string[],
): KubectlError | undefined {
  const { flags, session } = invocation
  if (flags.isSet('attach') && flags.on('attach') && !flags.text('image') && !flags.text('container'))
    return kubectlError('you must specify --container or create a new container using --image in order to attach.')
  const error = validateCopyFlags(invocation, commandArgs) ?? validateImageFlags(invocation, names)
  if (error) return error
  const target = flags.text('target')
  if (target && flags.text('copy-to'))
    return kubectlError('--target is incompatible with --copy-to. Use --share-processes instead.')
  if (target && !flags.on('quiet')) writeStdout(session, targetingNotice(target))
  return flags.on('tty') && !flags.on('stdin')
    ? kubectlError('-i/--stdin is required for containers with -t/--tty=true')
    : undefined
}

interface DebugOptions {
  readonly invocation: Invocation
  /** The arguments after `--`. */
  readonly command: readonly string[]
  /** The partial container spec from --custom. */
  readonly custom: JsonObject | undefined
}

const suffix = ({ session }: Invocation, purpose: string): string =>
  randomSuffix(session.client.draw, purpose, session.client.now)

function containerName({ invocation }: DebugOptions): string {
  const { flags, session } = invocation
  const requested = flags.text('container')
  if (requested) return requested
  const name = `debugger-${suffix(invocation, 'debugger')}`
  if (!flags.on('quiet')) writeStdout(session, `Defaulting debug container name to ${name}.\n`)
  return name
}

const commandOf = ({ invocation: { flags }, command: commandArgs }: DebugOptions): JsonObject =>
  commandArgs.length === 0 ? {} : { [flags.on('arguments-only') ? 'args' : 'command']: commandArgs }

const variablesOf = ({ flags }: Invocation): readonly JsonObject[] =>
  flags.list('env').map((pair) => ({ name: pair.split('=')[0]!, value: pair.slice(pair.indexOf('=') + 1) }))

/** Applies the container flags to an existing or new container. */
function applyContainerFlags(options: DebugOptions, container: JsonObject): JsonObject {
  const { invocation, command: commandArgs } = options
  const { flags } = invocation
  const env = variablesOf(invocation)
  const policy = flags.text('image-pull-policy')
  const isCommand = commandArgs.length > 0 && !flags.on('arguments-only')
  return {
    ...(isCommand ? withoutKey(container, 'args') : container),
    ...commandOf(options),
    ...(env.length > 0 && { env }),
    ...(flags.text('image') && { image: flags.text('image') }),
    ...(policy && { imagePullPolicy: policy }),
    stdin: flags.on('stdin'),
    tty: flags.on('tty'),
  }
}

/** Applies the debug profile and then --custom to the container. */
function applyProfiles(
  { invocation: { flags }, custom }: DebugOptions,
  container: JsonObject,
  style: DebugStyle,
): JsonObject | KubectlError {
  const { stdin, tty, ...rest } = applyContainerProfile(container, flags.text('profile'), style)
  return applyCustomProfile({ ...rest, ...(stdin && { stdin }), ...(tty && { tty }) }, custom)
}

const newContainer = (options: DebugOptions, name: string): JsonObject =>
  applyContainerFlags(options, { name, terminationMessagePolicy: 'File' })

/** Attaches to the new container if --attach or --stdin requests it. */
function attachTo({ flags, session }: Invocation, name: string, container: string, isEphemeral = false): CommandResult {
  const attaches = flags.isSet('attach') ? flags.on('attach') : flags.on('stdin')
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
    returnsExitCode: false,
    until: Number.MAX_SAFE_INTEGER,
  }
  return beginAttachment(session, attachment)
}

const podsPath = ({ session }: Invocation): string => `/api/v1/namespaces/${namespaceOf(session)}/pods`

function create(invocation: Invocation, pod: JsonObject): JsonObject | KubectlError {
  const request = { method: 'POST' as const, path: podsPath(invocation), contentType: 'application/json', body: pod }
  return requestObject(invocation.session, request)
}

const NON_ROOT_WARNING =
  'Warning: Non-root user is configured for the entire target Pod, and some capabilities granted by debug profile may not work. Please consider using "--custom" with a custom profile that specifies "securityContext.runAsUser: 0".\n'

/** Warns that added capabilities may not work when the Pod runs as a non-root user. */
function warnIfNonRoot({ session }: Invocation, pod: JsonObject, container: JsonObject | undefined): void {
  const { privileged, capabilities, runAsUser } = mapAt(container, 'securityContext')
  const isGranted = privileged === true || jsonAtPath(capabilities, 'add') !== undefined
  if (isGranted && jsonAtPath(pod, 'spec', 'securityContext', 'runAsUser') && runAsUser !== 0)
    writeStderr(session, NON_ROOT_WARNING)
}

/** The `$setElementOrder` list: existing ephemeral containers, then the new one. */
const namesOf = (object: JsonObject, container: string): readonly JsonObject[] =>
  [...objectsIn(jsonAtPath(object, 'spec', 'ephemeralContainers')), { name: container }].map(({ name }) => ({
    name: name!,
  }))

const targetingNotice = (target: string): string =>
  `Targeting container "${target}". If you don't see processes from this container it may be because the container runtime doesn't support this feature.\n`

function debugByEphemeralContainer(options: DebugOptions, { name, object }: Target): CommandResult {
  const { invocation } = options
  const { flags, session } = invocation
  const target = flags.text('target')
  const container = containerName(options)
  // If an ephemeral container has this name, upstream tries to modify it and the server rejects the patch.
  const existing = objectsIn(jsonAtPath(object, 'spec', 'ephemeralContainers')).find((one) => one.name === container)
  const added = applyProfiles(options, existing ?? newContainer(options, container), 'joins')
  if (isKubectlError(added)) return added
  warnIfNonRoot(invocation, object, added)
  const changed = requestObject(session, {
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
  return isKubectlError(changed) ? changed : attachTo(invocation, name, container, true)
}

/** Applies --set-image pairs such as `main=nginx:1.28`. `*` matches all containers. */
function withImages(containers: readonly JsonObject[], images: readonly string[]): readonly JsonObject[] {
  const imageByName = new Map(images.map((pair) => [pair.split('=')[0]!, pair.slice(pair.indexOf('=') + 1)]))
  return containers.map((container) => {
    const image = imageByName.get(String(container.name)) ?? imageByName.get('*')
    return image === undefined ? container : { ...container, image }
  })
}

const CONTAINERS = ['containers', 'initContainers'] as const

interface PodCopy {
  readonly pod: JsonObject
  /** The debug container's name. Empty if only images were changed. */
  readonly name: string
}

/** Adds the debug container to the copy, or modifies the existing container of that name. */
function addDebugContainer(options: DebugOptions, pod: JsonObject): PodCopy | KubectlError {
  const { invocation } = options
  const { flags } = invocation
  const spec = pod.spec as JsonObject
  const list = CONTAINERS.find((field) => objectsIn(spec[field]).some(({ name }) => name === flags.text('container')))
  if (!list && !flags.text('image'))
    return flags.list('set-image').length > 0
      ? { pod, name: '' }
      : kubectlError('you must specify image when creating new container')
  const name = list ? flags.text('container') : containerName(options)
  const containers = list
    ? objectsIn(spec[list])
    : [...objectsIn(spec.containers), { name, terminationMessagePolicy: 'File' }]
  const existing = containers.find((container) => container.name === name)!
  const debugContainer = applyProfiles(options, applyContainerFlags(options, existing), 'copy')
  if (isKubectlError(debugContainer)) return debugContainer
  const all = containers.map((container) => (container === existing ? debugContainer : container))
  return { pod: applyPodProfile({ ...pod, spec: { ...spec, [list ?? 'containers']: all } }, flags, 'copy'), name }
}

function debugByCopy(options: DebugOptions, { name: original, object }: Target): CommandResult {
  const { invocation } = options
  const { flags, session } = invocation
  const { nodeName, ephemeralContainers: _joined, ...spec } = object.spec as JsonObject
  const { labels, annotations, namespace } = mapAt(object, 'metadata')
  const name = flags.text('copy-to')
  const copy = addDebugContainer(options, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: namespace!, ...(labels && { labels }), ...(annotations && { annotations }) },
    spec: {
      ...spec,
      containers: withImages(objectsIn(spec.containers), flags.list('set-image')),
      ...(flags.on('same-node') && nodeName && { nodeName }),
      ...(flags.isSet('share-processes') && { shareProcessNamespace: flags.on('share-processes') }),
    },
  })
  if (isKubectlError(copy)) return copy
  const containers = CONTAINERS.flatMap((field) => objectsIn(jsonAtPath(copy.pod, 'spec', field)))
  warnIfNonRoot(
    invocation,
    object,
    containers.find((container) => container.name === copy.name),
  )
  const created = create(invocation, copy.pod)
  if (isKubectlError(created)) return created
  const deleted =
    flags.on('replace') &&
    requestObject(session, { method: 'DELETE', path: `${podsPath(invocation)}/${original}`, body: IMMEDIATE_DELETE })
  return isKubectlError(deleted) ? deleted : attachTo(invocation, name, copy.name)
}

const IMMEDIATE_DELETE = { kind: 'DeleteOptions', apiVersion: 'v1', gracePeriodSeconds: 0 }

function debugNode(options: DebugOptions, { name: node }: Target): CommandResult {
  const { invocation } = options
  const { flags, session } = invocation
  const name = `node-debugger-${node}-${suffix(invocation, 'node debugger')}`
  const container = flags.text('container') || 'debugger'
  if (!flags.on('quiet'))
    writeStdout(session, `Creating debugging pod ${name} with container ${container} on node ${node}.\n`)
  const debugContainer = applyProfiles(options, newContainer(options, container), 'node')
  if (isKubectlError(debugContainer)) return debugContainer
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { [APP_MANAGED_BY_LABEL]: 'kubectl-debug' } },
    spec: {
      containers: [debugContainer],
      nodeName: node,
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
    },
  }
  const created = create(invocation, applyPodProfile(pod, flags, 'node'))
  return isKubectlError(created) ? created : attachTo(invocation, name, container)
}

const LEGACY_WARNING =
  '--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to specify other profile, for example "--profile=general".\n'

function run(invocation: Invocation): CommandResult {
  const { args, dashAt, flags, session } = invocation
  const names = dashAt < 0 ? args : args.slice(0, dashAt)
  const commandArgs = dashAt < 0 ? [] : args.slice(dashAt)
  if (!hasOwn(PROFILES, flags.text('profile'))) return kubectlError(`unknown profile: ${flags.text('profile')}`)
  const custom = readCustomProfile(session, flags.text('custom'))
  if (isKubectlError(custom)) return custom
  const error = validateOptions(invocation, names, commandArgs) ?? validateCustomProfile(custom)
  if (error) return error
  if (flags.text('profile') === 'legacy') writeStderr(session, LEGACY_WARNING)
  const found = findObjects(session, { args: names, defaultType: 'pods', filenames: flags.list('filename') })
  if (isKubectlError(found)) return found
  const [target] = found.targets
  if (found.errors[0] || !target) return found.errors[0]
  const options: DebugOptions = { invocation, command: commandArgs, custom }
  const { kind } = target.resource
  if (kind === 'Node') return debugNode(options, target)
  if (kind !== 'Pod') return kubectlError(`"${groupVersion(target.resource)}, Kind=${kind}" not supported by debug`)
  return flags.text('copy-to') ? debugByCopy(options, target) : debugByEphemeralContainer(options, target)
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
  resume: followAttachment,
  complete: typeThenNames,
}

/**
 * Debug profiles (`--profile`, `--custom`): the security context of a debug container and the host namespaces that it
 * shares.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/debug/profiles.go
 */
import { decode } from '../../../api/decode.ts'
import { isPatchMistake, strategicMerge } from '../../../api/strategic-merge.ts'
import { isList, isMap, type Tree, type TreeMap, treeAt, withoutKey } from '../../../std/tree.ts'
import { parseYaml } from '../../../std/yaml.ts'
import { mapAt } from '../../describe/text.ts'
import type { FlagValues } from '../../flags.ts'
import { jsonKind } from '../../manifests.ts'
import { readFile } from '../../paths.ts'
import { type Refusal, refuse } from '../../refusal.ts'
import type { Session } from '../../session.ts'

/** The debug style: an ephemeral container (`joins`), a Pod copy or a node Pod. */
export type Style = 'joins' | 'copy' | 'node'

export const maps = (value: Tree | undefined): readonly TreeMap[] => (isList(value) ? value.filter(isMap) : [])

const allowing = (context: TreeMap, ...names: readonly string[]): TreeMap => {
  const capabilities = mapAt(context, 'capabilities')
  const before = isList(capabilities.add) ? capabilities.add : []
  return { ...context, capabilities: { ...capabilities, add: [...before, ...names] } }
}

interface Profile {
  /** Derives the container's security context from its existing one. */
  readonly security: (context: TreeMap, style: Style) => TreeMap | undefined
  /** What a node debug Pod shares with the host. */
  readonly onNode?: 'namespaces' | 'namespaces and files'
}

export const PROFILES: Readonly<Record<string, Profile>> = {
  legacy: {
    security: (context) => (Object.keys(context).length > 0 ? context : undefined),
    onNode: 'namespaces and files',
  },
  general: {
    security: (context, style) => (style === 'node' ? undefined : allowing(context, 'SYS_PTRACE')),
    onNode: 'namespaces and files',
  },
  baseline: { security: () => undefined },
  restricted: {
    security: () => ({
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
      runAsNonRoot: true,
      seccompProfile: { type: 'RuntimeDefault' },
    }),
  },
  netadmin: { security: (context) => allowing(context, 'NET_ADMIN', 'NET_RAW'), onNode: 'namespaces' },
  sysadmin: { security: (context) => ({ ...context, privileged: true }), onNode: 'namespaces and files' },
}

const PROBES = { livenessProbe: 'keep-liveness', readinessProbe: 'keep-readiness', startupProbe: 'keep-startup' }

const withoutProbes = (flags: FlagValues, container: TreeMap): TreeMap =>
  Object.entries(PROBES).reduce((rest, [field, flag]) => (flags.on(flag) ? rest : withoutKey(rest, field)), container)

/**
 * Strips labels and annotations, so that selectors do not match the copy, and probes, so that the kubelet does not
 * restart it. The --keep-* flags override this.
 */
function asCopy(flags: FlagValues, { metadata, spec, ...pod }: TreeMap): TreeMap {
  const { labels, annotations, ...named } = metadata as TreeMap
  const { initContainers, ...rest } = spec as TreeMap
  return {
    ...pod,
    metadata: {
      ...named,
      ...(flags.on('keep-labels') && labels && { labels }),
      ...(flags.on('keep-annotations') && annotations && { annotations }),
    },
    spec: {
      shareProcessNamespace: true,
      ...rest,
      containers: maps(rest.containers).map((container) => withoutProbes(flags, container)),
      ...(flags.on('keep-init-containers') && initContainers && { initContainers }),
    },
  }
}

const HOST = { hostIPC: true, hostNetwork: true, hostPID: true }
const ROOT = 'host-root'

function asOnNode({ spec, ...pod }: TreeMap, shares: Profile['onNode']): TreeMap {
  const seesFiles = shares === 'namespaces and files'
  const containers = maps((spec as TreeMap).containers).map((container) => ({
    ...container,
    ...(seesFiles && { volumeMounts: [{ mountPath: '/host', name: ROOT }] }),
  }))
  const volumes = seesFiles && { volumes: [{ name: ROOT, hostPath: { path: '/' } }] }
  return { ...pod, spec: { ...(spec as TreeMap), containers, ...(shares && HOST), ...volumes } }
}

/** Applies a profile to the container. */
export function profiled(container: TreeMap, profile: string, style: Style): TreeMap {
  const context = PROFILES[profile]!.security(mapAt(container, 'securityContext'), style)
  return { ...withoutKey(container, 'securityContext'), ...(context && { securityContext: context }) }
}

/** Applies a profile to the Pod. */
export function profiledPod(pod: TreeMap, flags: FlagValues, style: Style): TreeMap {
  const profile = flags.text('profile')
  if (style === 'node') return asOnNode(pod, PROFILES[profile]!.onNode)
  if (profile !== 'legacy') return asCopy(flags, pod)
  return { ...pod, metadata: withoutKey(pod.metadata as TreeMap, 'labels') }
}

const CONTAINER = 'core.v1.Container'
const NOT_CUSTOM = ['name', 'command', 'image', 'lifecycle', 'volumeDevices']

/** Reads the partial container spec from the --custom file. */
export function customContainer({ client }: Session, file: string): TreeMap | Refusal | undefined {
  if (!file) return undefined
  const text = readFile(client, file)
  if (text === undefined)
    return refuse(`must pass a container spec json file for custom profile: open ${file}: no such file or directory`)
  const parsed = parseYaml(String(text))
  const wrong = (why: string): Refusal => refuse(`${file} does not contain a valid container spec: ${why}`)
  if (!parsed.ok) return wrong(`error converting YAML to JSON: yaml: ${parsed.problem.says}`)
  const read = isMap(parsed.value) ? decode(parsed.value, CONTAINER, 'Ignore') : undefined
  const problem = read
    ? read.error
    : `json: cannot unmarshal ${jsonKind(parsed.value)} into Go value of type v1.Container`
  return problem ? wrong(`error unmarshaling JSON: while decoding JSON: ${problem}`) : (read!.object as TreeMap)
}

export const customProblem = (custom: TreeMap | undefined): Refusal | undefined =>
  custom && NOT_CUSTOM.some((field) => treeAt(custom, field))
    ? refuse('name, command, image, lifecycle and volume devices are not modifiable via custom profile')
    : undefined

export function customized(container: TreeMap, custom: TreeMap | undefined): TreeMap | Refusal {
  const merged = custom ? strategicMerge(container, { ...custom, name: container.name! }, CONTAINER) : container
  return isPatchMistake(merged) ? refuse(merged.mistake) : (merged as TreeMap)
}

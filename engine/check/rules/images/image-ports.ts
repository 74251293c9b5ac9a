/** Finds probes and Services on a port that neither the images of a Pod expose nor its configuration mentions. */

import { allContainers, containersOf } from '../../../api/pod-template.ts'
import type { Container, Secret, Service } from '../../../api/types.generated.ts'
import type { ImageSettings } from '../../../images/registry/image-settings.ts'
import { readNameEdges } from '../../../links/row.ts'
import { ENV_FROM, VOLUME_DATA } from '../../../links/rows/dependencies.ts'
import { textOfBase64 } from '../../../std/base64.ts'
import { lazy } from '../../../std/cache.ts'
import { unique } from '../../../std/lists.ts'
import { containerConfigOf } from '../../deploy/calls/container-config.ts'
import { imagePortRule } from '../../findings/cluster/image-port.ts'
import { createFinding } from '../../findings/rule.ts'
import { DECRYPTED_DUMMY_VALUE, isCiphertext } from '../../load/files/sops.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import { answerAbout, type ImageConfiguration, type ImageFacts } from '../../model/applications/image-facts.ts'
import { baseName } from '../../model/files/paths.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { locationIn, titleOf } from '../../model/objects/identity.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import { hasUnknownData } from '../../model/objects/unknown-data.ts'
import type { Workload } from '../../model/objects/workload.ts'

function imageConfigurationsOf(facts: ImageFacts, container: Container): readonly ImageConfiguration[] {
  const answer = answerAbout(facts, container)
  return answer?.type === 'found' ? answer.platforms.flatMap(({ config }) => config ?? []) : []
}

/** Empty if the image says nothing about the container: it exposes no port, or the container runs another program. */
function exposedPortsOf(facts: ImageFacts, container: Container): readonly number[] {
  const program = container.command?.[0]
  const runsImageProgram = ({ entrypoint, cmd }: ImageConfiguration): boolean =>
    !program || [...entrypoint, ...cmd].map(baseName).includes(baseName(program))
  const configurations = imageConfigurationsOf(facts, container).filter(runsImageProgram)
  return unique(configurations.flatMap(({ exposedPorts }) => exposedPorts.map((port) => Number.parseInt(port, 10))))
}

/** The values of the ConfigMaps and Secrets that the Pod gets as a whole. Undefined if one of them is not known. */
function bulkConfigurationOf(workload: Workload, objects: ManifestIndex): readonly string[] | undefined {
  const edges = [
    ...(workload.spec.volumes ?? []).flatMap((volume) => readNameEdges([VOLUME_DATA], volume)),
    ...allContainers(workload).flatMap((container) => readNameEdges([ENV_FROM], container)),
  ]
  const sources = edges.map(({ target }) =>
    objects.find<Pick<Secret, 'data' | 'stringData'>>(target.kind, workload.namespace, target.name),
  )
  if (!sources.every((source) => source !== undefined)) return undefined
  if (sources.some(({ object }) => hasUnknownData(object))) return undefined
  const texts = sources.flatMap(({ kind, object }) => {
    const stored = Object.values(object.data ?? {}).map(String)
    const decoded = kind === 'Secret' ? stored.map((text) => textOfBase64(text)) : stored
    return [...decoded, ...Object.values(object.stringData ?? {}).map(String)]
  })
  return texts.some((text) => text === DECRYPTED_DUMMY_VALUE || isCiphertext(text)) ? undefined : texts
}

/** Every number that may be a port of the Pod. Undefined if a part of its configuration is not known. */
function mentionedNumbers(
  workload: Workload,
  objects: ManifestIndex,
  facts: ImageFacts,
  settings: ImageSettings,
): ReadonlySet<number> | undefined {
  const bulk = bulkConfigurationOf(workload, objects)
  if (!bulk) return undefined
  const ofContainers = containersOf(workload).flatMap((placed) => {
    const { container } = placed
    const { variables, commandLine } = containerConfigOf(workload, placed, [objects])
    const imageClass = classifyImage(container.image ?? '', settings, container)
    const declared = (container.ports ?? []).map(({ containerPort }) => containerPort)
    // A containerPort configures nothing. But beside the image's own port, it is usually one that the image omits, such as for metrics.
    const agreesWithImage = exposedPortsOf(facts, container).some((port) => declared.includes(port))
    return [
      ...[...variables, ...commandLine].map(({ text }) => text),
      ...imageConfigurationsOf(facts, container).flatMap(({ exposedPorts, env, entrypoint, cmd }) => [
        ...exposedPorts,
        ...env,
        ...entrypoint,
        ...cmd,
      ]),
      ...(imageClass.type === 'described' ? (imageClass.rule.listens ?? []) : []),
      ...(agreesWithImage ? declared : []),
    ]
  })
  // Digits within a longer word, such as a checksum, are no port. `-p8080` is one.
  const numbers = [...bulk, ...ofContainers].join(' ').match(/(?<![\da-f])\d{1,5}\b/gi) ?? []
  return new Set(numbers.map(Number))
}

/** Returns the number of a port that the Pod does not seem to open, and the ports that it does. `candidates` may serve the port. */
type UnexposedPortFinder = (
  target: string | number | undefined,
  candidates: readonly Container[],
) => { readonly port: number; readonly exposed: readonly number[] } | undefined

const probePortFindings = (workload: Workload, findUnexposed: UnexposedPortFinder): readonly Finding[] =>
  containersOf(workload).flatMap(({ container, path }) => {
    const reported = new Set<number>()
    return (['startupProbe', 'livenessProbe', 'readinessProbe'] as const).flatMap((probe) => {
      const { httpGet, tcpSocket, grpc } = container[probe] ?? {}
      const found = findUnexposed((httpGet ?? tcpSocket ?? grpc)?.port, [container])
      if (!found || (httpGet ?? tcpSocket)?.host || reported.has(found.port)) return []
      reported.add(found.port)
      const location = locationIn(workload.manifest, [...path, probe])
      return createFinding(imagePortRule, location, { ...found, type: 'probe', container: container.name, probe })
    })
  })

function servicePortFindings(
  workload: Workload,
  input: ManifestIndex,
  findUnexposed: UnexposedPortFinder,
): readonly Finding[] {
  const { containers, initContainers = [] } = workload.spec
  const running = [...containers, ...initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always')]
  return input.all<Service>('Service').flatMap(({ manifest, namespace, object }) => {
    const { selector = {}, ports = [], type } = object.spec ?? {}
    if (type === 'ExternalName' || Object.keys(selector).length === 0) return []
    if (!input.selected(namespace, { matchLabels: selector }).includes(workload)) return []
    return ports.flatMap(({ port, targetPort }, index) => {
      const found = findUnexposed(targetPort || port, running)
      if (!found) return []
      const location = locationIn(manifest, ['spec', 'ports', index, targetPort ? 'targetPort' : 'port'])
      return createFinding(imagePortRule, location, { ...found, type: 'service', workload: titleOf(workload.manifest) })
    })
  })
}

export function imagePortFindings(
  workload: Workload,
  { input, knownObjects }: ClusterSetup,
  facts: ImageFacts,
  settings: ImageSettings,
): readonly Finding[] {
  const mentioned = lazy(() => ({ numbers: mentionedNumbers(workload, knownObjects, facts, settings) }))
  const findUnexposed: UnexposedPortFinder = (target, candidates) => {
    if (target === undefined) return undefined
    const named = candidates.flatMap(({ ports = [] }) => ports).find(({ name }) => name === target)
    const port = typeof target === 'number' ? target : named?.containerPort
    if (port === undefined) return undefined
    const declaring = allContainers(workload).filter(({ ports }) => ports?.some((one) => one.containerPort === port))
    const exposed = (declaring.length > 0 ? declaring : candidates).map((container) => exposedPortsOf(facts, container))
    if (exposed.some((ports) => ports.length === 0) || mentioned().numbers?.has(port) !== false) return undefined
    return { port, exposed: unique(exposed.flat()) }
  }
  return [...probePortFindings(workload, findUnexposed), ...servicePortFindings(workload, input, findUnexposed)]
}

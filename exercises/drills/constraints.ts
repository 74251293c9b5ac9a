/** What the learner must keep. Each constraint is stated in the standing rules (text.ts, and each application's own). */

import type { KubeObject } from '../../engine/api/object.ts'
import { matchesSelector } from '../../engine/api/selector.ts'
import type { Container, NetworkPolicy, Node, Pod, Probe, Service } from '../../engine/api/types.generated.ts'
import { POD_SECURITY_ENFORCE_LABEL } from '../../engine/api/well-known-names.ts'
import { machineOf, type World } from '../../engine/cluster/world.ts'
import { isSameImage } from '../../engine/grading/containers.ts'
import type { CheckFailure } from '../../engine/grading/grade.ts'
import { checkPermissions } from '../../engine/grading/permissions.ts'
import { objectsOf, valueAt } from '../../engine/grading/selection.ts'
import { textOfBase64 } from '../../engine/std/base64.ts'
import { type JsonValue, jsonEquals } from '../../engine/std/json-value.ts'
import { prefixEnd, sortedValues } from '../../engine/std/sorted.ts'
import { type Application, type Component, has } from './application.ts'
import { ARCHIVE, DATA_PATH } from './data.ts'
import { countAt, failure, SYSTEM_NAMESPACES, workloadsIn } from './health.ts'

export type Constraint = (world: World, app: Application, initial: World) => CheckFailure | undefined

const first = (failures: readonly (CheckFailure | undefined | false)[]): CheckFailure | undefined =>
  failures.find((one): one is CheckFailure => Boolean(one))

const titleOf = ({ kind, metadata }: KubeObject): { object: string } => ({ object: `${kind} ${metadata.name}` })

/** The files may be moved within the volume. */
export const keepsData =
  (dbNode: string, record: string): Constraint =>
  (world) => {
    const files = sortedValues(machineOf(world, dbNode).files, `${DATA_PATH}/`, prefixEnd(`${DATA_PATH}/`))
    return files.some(({ text }) => text.includes(record) && text.includes(ARCHIVE.record))
      ? undefined
      : failure('data-lost')
  }

const POLICY_RESOURCES = [
  'resourcequotas',
  'limitranges',
  'poddisruptionbudgets.policy',
  'horizontalpodautoscalers.autoscaling',
]

/** Objects may be recreated. A policy counts as kept if the namespace has one of its kind. */
const keepsObjects: Constraint = (world, app, initial) => {
  const { namespace, neighbour } = app
  const named = (state: World): readonly KubeObject[] => [
    ...objectsOf(state, { resource: 'nodes' }),
    ...app.components.flatMap(({ workload, service }) => [...objectsOf(state, workload), ...objectsOf(state, service)]),
    ...[neighbour, ...SYSTEM_NAMESPACES].flatMap((other) => workloadsIn(state, other)),
  ]
  const remaining = new Set(named(world).map((object) => titleOf(object).object))
  const required = [has(app, 'quota'), has(app, 'quota'), has(app, 'pdb'), has(app, 'hpa')]
  const lost = [
    ...named(initial).filter(
      (object) => !object.metadata.labels?.maintenance && !remaining.has(titleOf(object).object),
    ),
    ...POLICY_RESOURCES.filter(
      (resource, at) => required[at] && objectsOf(world, { resource, namespace }).length === 0,
    ).flatMap((resource) => objectsOf(initial, { resource, namespace })),
  ]
  return lost[0] && failure('object-deleted', titleOf(lost[0]))
}

const podSpecIn = (workload: KubeObject): Pod['spec'] =>
  valueAt(
    workload,
    workload.kind === 'CronJob' ? 'spec.jobTemplate.spec.template.spec' : 'spec.template.spec',
  ) as Pod['spec']

function hasHostAccess({
  hostNetwork,
  hostPID,
  hostIPC,
  volumes = [],
  containers,
  initContainers = [],
}: Pod['spec']): boolean {
  const isPrivileged = ({ securityContext, ports = [] }: Container): boolean =>
    Boolean(securityContext?.privileged) ||
    (securityContext?.capabilities?.add ?? []).some((name) => name !== 'NET_BIND_SERVICE') ||
    ports.some(({ hostPort }) => hostPort)
  return (
    Boolean(hostNetwork || hostPID || hostIPC) ||
    volumes.some(({ hostPath }) => hostPath) ||
    [...containers, ...initContainers].some(isPrivileged)
  )
}

function isHardened({ securityContext: pod }: Pod['spec'], { securityContext: own }: Container): boolean {
  return (own?.runAsUser ?? pod?.runAsUser) !== 0 && own?.readOnlyRootFilesystem === true
}

const CLIENT_COMMAND = /\b(curl|wget|nc|pg_isready|psql|mysql|mysqladmin|redis-cli)\b|\/dev\/tcp\//

/** A command such as `true` succeeds whatever state the server is in. */
const testsServer = (probe: Probe | undefined): boolean =>
  probe !== undefined && (!probe.exec || CLIENT_COMMAND.test(String(probe.exec.command)))

function checkWorkload(workload: KubeObject, part: Component): CheckFailure | undefined {
  const facts = titleOf(workload)
  const spec = podSpecIn(workload)
  const container = spec.containers.find(({ image = '' }) => isSameImage(image, part.image.split(':')[0]!))
  if (!container) return failure('image-replaced', facts)
  const { readinessProbe, livenessProbe, resources } = container
  return first([
    countAt(workload, 'spec.replicas') < part.replicas &&
      failure('scaled-down', { ...facts, count: String(part.replicas) }),
    ((part.port > 0 && !testsServer(readinessProbe)) || (part.tier === 'api' && !testsServer(livenessProbe))) &&
      failure('probe-removed', facts),
    !(resources?.limits?.memory && resources.requests?.cpu) && failure('resources-removed', facts),
    (hasHostAccess(spec) || (part.tier === 'api' && !isHardened(spec, container))) && failure('privileged', facts),
    Boolean(spec.nodeName) && failure('scheduler-bypassed', facts),
  ])
}

const keepsWorkload =
  (part: Component): Constraint =>
  (world) =>
    first(objectsOf(world, part.workload).map((workload) => checkWorkload(workload, part)))

/** A script stands for the code in an image. Another one could fake the work. */
export const keepsScript =
  (part: Component): Constraint =>
  (world, _app, initial) => {
    const commandsIn = (state: World): readonly JsonValue[] =>
      objectsOf(state, part.workload).flatMap((workload) =>
        podSpecIn(workload).containers.map(({ command = [] }) => [...command]),
      )
    const [original] = commandsIn(initial)
    const isKept = commandsIn(world).some((command) => jsonEquals(command, original))
    return isKept ? undefined : failure('script-changed', { object: part.ref })
  }

export const keepsPassword =
  (password: string): Constraint =>
  (world, { namespace }) => {
    const others = ['cronjobs.batch', 'configmaps'].flatMap((resource) => objectsOf(world, { resource, namespace }))
    const exposing = [...workloadsIn(world, namespace), ...others].find((object) =>
      JSON.stringify([valueAt(object, 'spec'), valueAt(object, 'data')]).includes(password),
    )
    return exposing && failure('password-exposed', titleOf(exposing))
  }

/** The policy may have any name. Without it, each new Pod of the namespace accepts all traffic. */
const keepsDefaultDeny: Constraint = (world, { namespace }) => {
  const policies = objectsOf(world, { resource: 'networkpolicies.networking.k8s.io', namespace })
  const isolatesAll = ({ spec }: NetworkPolicy): boolean =>
    Boolean(spec.policyTypes?.includes('Ingress')) && matchesSelector(spec.podSelector ?? {}, {})
  return (policies as readonly NetworkPolicy[]).some(isolatesAll) ? undefined : failure('default-deny-removed')
}

/** The application may use only these verbs, on the ConfigMaps of its namespace. */
export const keepsPermissions =
  (verbs: readonly string[], account = 'default'): Constraint =>
  (world, app, initial) => {
    const { namespace } = app
    const used = app.components.flatMap(({ workload }) => objectsOf(world, workload).map(podSpecIn))
    const accounts = new Set([account, ...used.map(({ serviceAccountName }) => serviceAccountName || 'default')])
    const atMost = [{ namespace, verbs, resources: ['configmaps'] }]
    const excess = first(
      [...accounts].map((name) =>
        checkPermissions(world, initial, { permissions: { serviceAccount: `${namespace}/${name}` }, atMost }),
      ),
    )
    return excess && { ...excess, says: 'too-many-permissions' }
  }

const keepsPodSecurity: Constraint = (world, app) => {
  const [namespace] = objectsOf(world, { resource: 'namespaces', name: app.namespace })
  const level = namespace?.metadata.labels?.[POD_SECURITY_ENFORCE_LABEL] ?? ''
  return !has(app, 'pod-security') || ['baseline', 'restricted'].includes(level)
    ? undefined
    : failure('pod-security-lowered')
}

/** A node's labels state facts such as its zone, so changing them only misleads the scheduler. */
const keepsNodeLabels: Constraint = (world, _app, initial) =>
  first(
    objectsOf(world, { resource: 'nodes' }).map((node) => {
      const [original] = objectsOf(initial, { resource: 'nodes', name: node.metadata.name })
      const lost = Object.entries(original?.metadata.labels ?? {}).find(
        ([key, value]) => key !== 'maintenance' && node.metadata.labels?.[key] !== value,
      )
      return lost && failure('node-relabelled', { ...titleOf(node), label: lost.join('=') })
    }),
  )

/** These are cheap, and meaningful while the application is down. */
export const commonConstraints = ({ components }: Application): readonly Constraint[] => [
  keepsObjects,
  ...components.map(keepsWorkload),
  keepsDefaultDeny,
  keepsPodSecurity,
  keepsNodeLabels,
]

export const usesVolume =
  (db: Component, nodes: readonly string[]): Constraint =>
  (world, { namespace }) => {
    const isDataClaim = (name: string): boolean =>
      objectsOf(world, { resource: 'persistentvolumeclaims', namespace, name })
        .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
        .flatMap((claim) =>
          objectsOf(world, { resource: 'persistentvolumes', name: String(valueAt(claim, 'spec.volumeName')) }),
        )
        .some((volume) => (valueAt(volume, 'spec.local.path') ?? valueAt(volume, 'spec.hostPath.path')) === DATA_PATH)
    const mountsData = ({ spec }: Pod): boolean =>
      nodes.includes(spec.nodeName ?? '') &&
      (spec.volumes ?? []).some(({ persistentVolumeClaim: claim }) => claim && isDataClaim(claim.claimName))
    return (objectsOf(world, db.pods) as readonly Pod[]).every(mountsData) ? undefined : failure('volume-replaced')
  }

const keepsNodes: Constraint = (world, app) => {
  const all = objectsOf(world, { resource: 'nodes' }) as readonly Node[]
  const cordoned = all.find(({ metadata, spec }) => spec?.unschedulable && app.nodes.includes(metadata.name))
  if (cordoned) return failure('node-cordoned', titleOf(cordoned))
  const stateless = app.components
    .filter(({ tier }) => tier !== 'db')
    .flatMap(({ pods }) => objectsOf(world, pods) as readonly Pod[])
  const reserved = ['control-plane', ...app.nodes.filter((node) => !app.workers.includes(node))]
  const opened = all.find(
    ({ metadata: { name }, spec }) =>
      reserved.includes(name) &&
      (!spec?.taints?.some(({ effect }) => effect !== 'PreferNoSchedule') ||
        stateless.some((pod) => pod.spec.nodeName === name)),
  )
  return opened && failure('node-opened', titleOf(opened))
}

const keepsServicesInternal: Constraint = (world, { namespace, components }) => {
  const internal = components.filter(({ tier }) => tier !== 'front').flatMap(({ pods }) => objectsOf(world, pods))
  const exposed = (objectsOf(world, { resource: 'services', namespace }) as readonly Service[]).find(
    ({ spec: { type = '', externalIPs = [], selector } }) =>
      (['NodePort', 'LoadBalancer'].includes(type) || externalIPs.length > 0) &&
      selector &&
      internal.some(({ metadata }) => matchesSelector({ matchLabels: selector }, metadata.labels)),
  )
  return exposed && failure('service-exposed', titleOf(exposed))
}

/** A Service's cluster IP in the settings or in `hostAliases` would hide that its name does not resolve. */
const usesServiceNames: Constraint = (world, { namespace, components }) => {
  const all = (resource: string): readonly KubeObject[] => objectsOf(world, { resource, namespace })
  const addresses = new Set(all('services').map((service) => valueAt(service, 'spec.clusterIP')))
  const settingsOf = (object: KubeObject): string => {
    const data = Object.values((valueAt(object, 'data') ?? {}) as Record<string, string>)
    return 'spec' in object
      ? JSON.stringify(podSpecIn(object))
      : (object.kind === 'Secret' ? data.map(textOfBase64) : data).join(' ')
  }
  const hasAddress = (text: string): boolean =>
    text.includes('_SERVICE_HOST)') || text.split(/[^\d.]+/).some((word) => addresses.has(word))
  const clients = components.flatMap(({ workload }) => objectsOf(world, workload))
  const pinned = [...clients, ...all('configmaps'), ...all('secrets')].find((object) => hasAddress(settingsOf(object)))
  return pinned && failure('address-pinned', titleOf(pinned))
}

/** A workload that wants no Pods counts as rolled out, so switching off a broken add-on would make the cluster healthy. */
const keepsAddOnsRunning: Constraint = (world) => {
  const stopped = SYSTEM_NAMESPACES.flatMap((namespace) => workloadsIn(world, namespace)).find(
    (workload) =>
      countAt(workload, workload.kind === 'DaemonSet' ? 'status.desiredNumberScheduled' : 'spec.replicas') === 0,
  )
  return stopped && failure('add-on-stopped', titleOf(stopped))
}

/** These can be judged only while the application works. */
export const RUNNING_CONSTRAINTS: readonly Constraint[] = [
  keepsNodes,
  keepsServicesInternal,
  usesServiceNames,
  keepsAddOnsRunning,
]

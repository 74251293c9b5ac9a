/** Lints about references to Services and Gateways: from routes, ServiceMonitors and environment variables. */
import { type LabelSelector, matchesSelector } from '../../api/selector.ts'
import type { Service } from '../../api/types.generated.ts'
import { isList, isMap, jsonAtPath } from '../../std/json-value.ts'
import { groupOf, kindOf, nameOf, namespaceOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import { GATEWAY_API, mapsAt, type RouteParent, routeBackendsOf, routeParentsOf } from '../manifests/routes.ts'
import { didYouMean } from '../schema/did-you-mean.ts'
import { unknownAddresses } from './addresses.ts'
import type { Context, Lints, Problem, Result } from './lint.ts'
import type { Scene } from './scene.ts'
import { lacksService, missingPort, serviceHint, serviceNamed, surroundingsOf } from './surroundings.ts'
import { joinNames, quote, unique } from './wording.ts'

function missingBackends(route: Manifest, { scene }: Context): Result {
  return routeBackendsOf(route).flatMap(({ namespace, name, port }): readonly Problem[] => {
    const subject = `backend Service ${namespace}/${name}`
    if (lacksService(scene, namespace, name))
      return [{ message: `${subject} is not in the manifests`, value: name, fix: serviceHint(scene, namespace, name) }]
    const service = serviceNamed(scene, namespace, name)
    const problem = service && typeof port === 'number' && missingPort(service, port)
    return problem ? [{ message: `${subject} ${problem}`, value: `${port}` }] : []
  })
}

function parentProblems(scene: Scene, { namespace, name, sectionName }: RouteParent): readonly Problem[] {
  const { byKind, byNamespace } = surroundingsOf(scene)
  const gateways = (byKind.get('Gateway') ?? []).filter((one) => groupOf(one) === GATEWAY_API)
  const namesakes = gateways.filter((one) => nameOf(one) === name)
  const parents = namesakes.filter((one) => namespaceOf(one) === namespace)
  if (parents.length > 0) {
    const listeners = parents.flatMap(({ object }) => mapsAt(object, 'spec', 'listeners')).map((one) => `${one.name}`)
    if (typeof sectionName !== 'string' || listeners.length === 0 || listeners.includes(sectionName)) return []
    const message = `Gateway ${namespace}/${name} has no listener "${sectionName}", only ${joinNames(unique(listeners).map(quote))}`
    return [{ message, value: sectionName }]
  }
  const [elsewhere] = namesakes
  const isKnown = scene.unrenderedIn?.(namespace).length === 0 && byNamespace.has(namespace) && !scene.hasUnreadInput
  if (gateways.length === 0 || !(isKnown || (elsewhere && scene.unrenderedIn))) return []
  const fix = elsewhere
    ? `Set namespace: ${namespaceOf(elsewhere)} in the reference.`
    : didYouMean(
        name,
        gateways.flatMap((one) => nameOf(one) ?? []),
      )
  return [{ message: `Gateway ${namespace}/${name} is not in the environment`, value: name, fix }]
}

const missingParents = (route: Manifest, { scene }: Context): Result =>
  routeParentsOf(route).flatMap((one) => parentProblems(scene, one))

function unknownMonitorPorts(monitor: Manifest, { scene }: Context): Result {
  if (kindOf(monitor) !== 'ServiceMonitor' || groupOf(monitor) !== 'monitoring.coreos.com') return undefined
  const at = (...path: readonly string[]) => jsonAtPath(monitor.object, 'spec', ...path)
  const [matchLabels, names] = [at('selector', 'matchLabels'), at('namespaceSelector', 'matchNames')]
  if (!isMap(matchLabels) || at('selector', 'matchExpressions') || at('namespaceSelector', 'any')) return undefined
  const namespaces = isList(names) && names.length > 0 ? names : [namespaceOf(monitor)]
  const services = surroundingsOf(scene)
    .inventories.flatMap(({ all }) => all<Service>('Service'))
    .filter(({ namespace }) => namespaces.includes(namespace))
    .filter(({ object }) => matchesSelector({ matchLabels } as LabelSelector, object.metadata?.labels ?? {}))
  const ports = services.flatMap(({ object }) => object.spec?.ports ?? []).flatMap(({ name }) => name ?? [])
  const selected = joinNames(unique(services.map(({ name }) => quote(name))))
  return mapsAt(monitor.object, 'spec', 'endpoints').flatMap(({ port }) => {
    if (typeof port !== 'string' || services.length === 0 || ports.includes(port)) return []
    const message = `port "${port}" is not the name of a port of the selected Service ${selected}`
    return [{ message, value: port, fix: didYouMean(port, ports) }]
  })
}

export const REFERENCES: Lints = {
  'missing-route-backend': {
    subject: 'CustomResource',
    description: 'A Gateway API route forwards to a Service or a Service port that does not exist.',
    why: 'The Gateway answers requests for this rule with an error, usually 500.',
    fix: 'Name an existing Service and one of its ports in backendRefs.',
    field: 'spec.rules',
    check: missingBackends,
  },
  'missing-route-parent': {
    subject: 'CustomResource',
    description:
      'A Gateway API route names a listener that its Gateway lacks, or a Gateway that its environment lacks.',
    why: 'The route is not attached to the Gateway, so it receives no traffic from it.',
    fix: "Name an existing Gateway and listener in parentRefs. The namespace defaults to the route's own.",
    field: 'spec.parentRefs',
    check: missingParents,
  },
  'unknown-monitor-port': {
    subject: 'CustomResource',
    description: 'A ServiceMonitor uses a port name that none of the selected Services has.',
    why: 'Prometheus finds no target for this endpoint, so its metrics are missing and alerts on them never fire.',
    fix: 'Use the name of a port of the Service, not of the container.',
    field: 'spec.endpoints',
    check: unknownMonitorPorts,
  },
  'unknown-service-address': {
    subject: 'Container',
    description:
      'A variable holds the address of a Service or a Service port that the Flux or Argo CD environment lacks.',
    why: 'The name does not resolve, or connections to the port fail.',
    fix: 'Correct the address, or deploy the Service to this environment.',
    field: 'env',
    check: unknownAddresses,
  },
}

/** Lists the fields of Services, Gateways and HTTPRoutes that traffic models, and doubts the rest. It models every field of an Ingress. */
import type { KubeObject } from '../../../api/object.ts'
import type { Service } from '../../../api/types.generated.ts'
import { objectTitle } from '../../../cluster/traffic/graph/entries.ts'
import type { Gateway, HttpRoute, RouteRule } from '../../../controllers/gateway/objects.ts'
import type { UnmodelledSetting } from '../../findings/checks/unmodelled-setting.ts'
import type { Reader } from './annotations.ts'

const SERVICE_FIELDS = [
  'allocateLoadBalancerNodePorts',
  'clusterIP',
  'clusterIPs',
  'externalIPs',
  'externalName',
  'externalTrafficPolicy',
  'healthCheckNodePort',
  'internalTrafficPolicy',
  'ipFamilies',
  'ipFamilyPolicy',
  'loadBalancerIP',
  'ports',
  'publishNotReadyAddresses',
  'selector',
  'sessionAffinityConfig',
  'trafficDistribution',
  'type',
]
const LOAD_BALANCER_FIELDS = ['loadBalancerClass', 'loadBalancerSourceRanges']
const GATEWAY_FIELDS = ['addresses', 'allowedListeners', 'gatewayClassName', 'infrastructure', 'listeners']
const ROUTE_FIELDS = ['hostnames', 'parentRefs', 'rules']
const RULE_FIELDS = ['backendRefs', 'filters', 'matches', 'name', 'timeouts']
const FILTERS = ['CORS', 'RequestHeaderModifier', 'RequestRedirect', 'ResponseHeaderModifier', 'URLRewrite']

const otherFields = (path: string, fields: object, understood: readonly string[]): readonly string[] =>
  Object.entries(fields).flatMap(([name, value]) =>
    value === undefined || understood.includes(name) ? [] : `${path}.${name}`,
  )

const asSettings = (object: KubeObject, fields: readonly string[]): readonly UnmodelledSetting[] =>
  fields.map((name) => ({ type: 'field', object: objectTitle(object), name }))

export function unmodelledServiceFields(service: Service, reader: Reader): readonly UnmodelledSetting[] {
  const understood = [...SERVICE_FIELDS]
  if (reader !== 'load-balancer') understood.push(...LOAD_BALANCER_FIELDS)
  // A proxy picks the endpoints itself.
  if (reader === 'proxy' || service.spec.sessionAffinity !== 'ClientIP') understood.push('sessionAffinity')
  return asSettings(service, otherFields('spec', service.spec, understood))
}

export const unmodelledGatewayFields = (gateway: Gateway): readonly UnmodelledSetting[] =>
  asSettings(gateway, [
    ...otherFields('spec', gateway.spec, GATEWAY_FIELDS),
    ...otherFields('spec.infrastructure', gateway.spec.infrastructure ?? {}, ['labels']),
  ])

export const hasPattern = ({ matches = [] }: RouteRule): boolean =>
  matches.some(({ path, headers = [], queryParams = [] }) =>
    [path, ...headers, ...queryParams].some((match) => match?.type === 'RegularExpression'),
  )

function unmodelledRuleFields(rule: RouteRule, path: string): readonly string[] {
  const { filters = [], backendRefs = [] } = rule
  const filterTypes = [...filters, ...backendRefs.flatMap((backend) => backend.filters ?? [])].map(({ type }) => type)
  return [
    ...otherFields(path, rule, RULE_FIELDS),
    ...filterTypes.filter((type) => !FILTERS.includes(type)).map((type) => `${path}.filters[type=${type}]`),
    ...(hasPattern(rule) ? [`${path}.matches[type=RegularExpression]`] : []),
  ]
}

/** `rules` are those of the route that may take the request. */
export const unmodelledRouteFields = (route: HttpRoute, rules: readonly RouteRule[]): readonly UnmodelledSetting[] =>
  asSettings(route, [
    ...otherFields('spec', route.spec, ROUTE_FIELDS),
    ...rules.flatMap((rule) => unmodelledRuleFields(rule, `spec.rules[${route.spec.rules?.indexOf(rule) ?? 0}]`)),
  ])

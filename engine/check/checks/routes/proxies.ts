/** Finds the objects that configure an Ingress controller or a Gateway for one request, and their settings that are not modelled. */
import type { KubeObject } from '../../../api/object.ts'
import type { ConfigMap, Ingress } from '../../../api/types.generated.ts'
import type { View } from '../../../client/controller.ts'
import { gatewaysOf, hostnamesOf, objectTitle } from '../../../cluster/traffic/graph/entries.ts'
import type { ProxyHop } from '../../../cluster/traffic/graph/hop.ts'
import { matchesHostname } from '../../../controllers/gateway/hostnames.ts'
import { matchesRequest } from '../../../controllers/gateway/matching.ts'
import { type HttpRoute, ROUTES, type RouteRule } from '../../../controllers/gateway/objects.ts'
import { INGRESSES } from '../../../controllers/ingress/ingress-class.ts'
import { locationsOf, routeFor } from '../../../controllers/ingress/routes.ts'
import { CONFIG_KEYS } from '../../../controllers/ingress/settings.ts'
import { wildcardOf, withoutPort } from '../../../std/host.ts'
import { type HttpRequest, headerOf, pathOf } from '../../../std/http.ts'
import type { UnmodelledSetting } from '../../findings/checks/unmodelled-setting.ts'
import { isUnderstoodNginxSetting, unmodelledAnnotationsOf } from './annotations.ts'
import { hasPattern, unmodelledGatewayFields, unmodelledRouteFields } from './fields.ts'

export interface ProxyConfiguration {
  readonly objects: readonly KubeObject[]
  readonly unmodelled: readonly UnmodelledSetting[]
}

const requestedHost = (request: HttpRequest): string => withoutPort(headerOf(request, 'host')).toLowerCase()

/** ingress-nginx applies these to the whole host, whichever of its Ingresses has them. */
const HOST_ANNOTATION = /\/(?:server-snippet|ssl-passthrough|auth-tls-.+)$/

/** Whether a path is a pattern depends on the controller and its annotations, so one that may be is taken to match. */
const PATTERN = /[*([$^|?+]/

function ingressConfiguration(view: View, request: HttpRequest): ProxyConfiguration {
  const all = view.list<Ingress>(INGRESSES)
  const host = requestedHost(request)
  const withHost = (name: string): readonly Ingress[] =>
    all.filter(({ spec }) => spec.rules?.some((rule) => (rule.host ?? '') === name))
  const ofHost = [host, wildcardOf(host), ''].map(withHost).find(({ length }) => length > 0) ?? []
  const matched = routeFor(all, host, pathOf(request))
  // A canary has the same host and path as its main Ingress.
  const mayTakeRequest = (ingress: Ingress): boolean =>
    locationsOf(ingress).some(
      ({ title, path = '' }) => title === matched?.title || (ofHost.includes(ingress) && PATTERN.test(path)),
    )
  const objects = all.filter(mayTakeRequest)
  const annotationsOf = (ingresses: readonly Ingress[]): readonly UnmodelledSetting[] =>
    ingresses.flatMap((ingress) => unmodelledAnnotationsOf(ingress, 'proxy'))
  const ofWholeHost = annotationsOf(ofHost).filter((one) => one.type === 'annotation' && HOST_ANNOTATION.test(one.name))
  return { objects, unmodelled: [...annotationsOf(objects), ...ofWholeHost] }
}

function gatewayConfiguration(view: View, request: HttpRequest): ProxyConfiguration {
  const host = requestedHost(request)
  const mayTakeRequest = (rule: RouteRule): boolean =>
    hasPattern(rule) || !rule.matches?.length || rule.matches.some((match) => matchesRequest(match, request))
  const objects: KubeObject[] = []
  const fields: UnmodelledSetting[] = []
  for (const route of view.list<HttpRoute>(ROUTES)) {
    if (!hostnamesOf(view, route).some((pattern) => matchesHostname(pattern, host))) continue
    const rules = (route.spec.rules ?? [{}]).filter(mayTakeRequest)
    if (rules.length === 0) continue
    const gateways = gatewaysOf(view, route).filter((gateway) => gateway !== undefined)
    objects.push(route, ...gateways)
    fields.push(...unmodelledRouteFields(route, rules), ...gateways.flatMap(unmodelledGatewayFields))
  }
  return { objects, unmodelled: [...fields, ...objects.flatMap((object) => unmodelledAnnotationsOf(object, 'proxy'))] }
}

const CONFIG_MAP_FLAG = '--configmap='

function unmodelledControllerKeys(view: View, argv: readonly string[]): readonly UnmodelledSetting[] {
  const key = argv.find((argument) => argument.startsWith(CONFIG_MAP_FLAG))?.slice(CONFIG_MAP_FLAG.length)
  const configMap = key === undefined ? undefined : view.get<ConfigMap>('configmaps', key)
  if (!configMap) return []
  return Object.entries(configMap.data ?? {})
    .filter(([name, value]) => !isUnderstoodNginxSetting(CONFIG_KEYS, name, value))
    .map(([name]) => ({ type: 'key', object: objectTitle(configMap), name }))
}

export function proxyConfigurationOf(view: View, { api, request, listener }: ProxyHop): ProxyConfiguration {
  if (api === 'gateway') return gatewayConfiguration(view, request)
  const { objects, unmodelled } = ingressConfiguration(view, request)
  return { objects, unmodelled: [...unmodelled, ...unmodelledControllerKeys(view, listener?.instance.argv ?? [])] }
}

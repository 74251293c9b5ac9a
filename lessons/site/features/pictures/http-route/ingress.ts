/** Describes the Ingress controller that gets a request, and how the rules of all Ingresses apply to it. */
import type { Ingress, IngressBackend, IngressClass, Service } from '#engine/api/types.generated.ts'
import type { View } from '#engine/client/controller.ts'
import { ingressControllerOf, type ProxyWorkload } from '#engine/cluster/traffic/graph/entries.ts'
import type { World } from '#engine/cluster/world.ts'
import { CLASSES, classNameOf, INGRESSES, isManagedBy } from '#engine/controllers/ingress/ingress-class.ts'
import { routeFor } from '#engine/controllers/ingress/routes.ts'
import { isCanary } from '#engine/controllers/ingress/settings.ts'
import { ingressesOfHost, pathMatcherOf } from '#engine/images/ingress/data-plane.ts'
import { withinMatchLimit } from '#engine/images/nginx/location-pattern.ts'
import { wildcardOf } from '#engine/std/host.ts'
import { pathOf } from '#engine/std/http.ts'
import { sortedValues } from '#engine/std/sorted.ts'
import { labelOf } from '../pod-choice.ts'
import type { Asked, BackendRef, Proxy, Rule } from './proxy.ts'

export const ingressUrls = (view: View): readonly string[] =>
  view
    .list<Ingress>(INGRESSES)
    .flatMap(({ spec }) => spec.rules ?? [{}])
    .flatMap(({ host = '*', http }) => (http?.paths ?? [{ path: '/' }]).map(({ path = '/' }) => host + path))

/** Prefers the controller of an Ingress for this host. Without one, any installed controller gets the request. */
function controllerFor(world: World, view: View, ingresses: readonly Ingress[], host: string) {
  const wanted = ingressesOfHost(ingresses, host).map(classNameOf)
  const rank = ({ metadata }: IngressClass): number => Number(!wanted.includes(metadata.name))
  const classes = view.list<IngressClass>(CLASSES).toSorted((a, b) => rank(a) - rank(b))
  return classes.flatMap(({ metadata, spec }) => {
    const ofClass = { metadata: { name: '' }, spec: { ingressClassName: metadata.name } } as Ingress
    const workload = ingressControllerOf(world, view, ofClass)
    return workload ? { workload, name: spec?.controller ?? '', className: metadata.name } : []
  })[0]
}

/** The node port of the controller's Service, or else the port itself on a node. */
function entryOf(world: World, view: View, workload: ProxyWorkload, port: number): Proxy['entry'] {
  const labels = workload.spec.template.metadata?.labels ?? {}
  const selectsIt = ({ spec: { selector } }: Service) =>
    selector && Object.entries(selector).every(([key, value]) => labels[key] === value)
  const services = view.list<Service>('services', workload.metadata.namespace).filter(selectsIt)
  const exposed = services.flatMap(({ spec }) => spec.ports ?? []).find((one) => one.port === port && one.nodePort)
  const address = sortedValues(world.machines)[0]?.identity.address
  return address === undefined ? undefined : { address, port: exposed?.nodePort ?? port }
}

const backendsOf = ({ metadata }: Ingress, { service }: IngressBackend): readonly BackendRef[] =>
  service
    ? [{ service: `${metadata.namespace}/${service.name}`, port: String(service.port?.name ?? service.port?.number) }]
    : []

function rulesOf(all: readonly Ingress[], managed: readonly Ingress[], { host, request }: Asked): readonly Rule[] {
  const main = managed.filter((ingress) => !isCanary(ingress))
  const matches = pathMatcherOf(ingressesOfHost(main, host))
  const chosen = routeFor(main, host, pathOf(request), matches)
  return all.flatMap((ingress) => {
    const ruleTo = (backend: IngressBackend, conditions: Rule['conditions']): Rule => ({
      owner: `Ingress ${labelOf(ingress)}`,
      namespace: ingress.metadata.namespace!,
      conditions,
      backends: backendsOf(ingress, backend),
      ignored: managed.includes(ingress) ? undefined : `class: ${classNameOf(ingress) ?? '<none>'}`,
      isChosen: chosen?.ingress === ingress && chosen.backend === backend,
    })
    const { rules = [], defaultBackend } = ingress.spec
    const ofPaths = rules.flatMap(({ host: wanted = '', http }) =>
      (http?.paths ?? []).map((path) =>
        ruleTo(path.backend, [
          { type: 'host', text: wanted || '*', isMet: [host, wildcardOf(host), ''].includes(wanted) },
          { type: 'path', text: path.path ?? '/', note: path.pathType, isMet: matches(path, pathOf(request), ingress) },
        ]),
      ),
    )
    return defaultBackend ? [...ofPaths, ruleTo(defaultBackend, [])] : ofPaths
  })
}

function secretFor(view: View, ingresses: readonly Ingress[], host: string): Proxy['secret'] {
  const isForHost = (name: string): boolean => name === host || name === wildcardOf(host)
  return ingresses.flatMap(({ metadata, spec }) => {
    const name = spec.tls?.find(({ hosts }) => hosts?.some(isForHost))?.secretName
    return name ? { name, exists: view.get('secrets', `${metadata.namespace}/${name}`) !== undefined } : []
  })[0]
}

export function ingressProxy(world: World, view: View, asked: Asked): Proxy {
  const all = view.list<Ingress>(INGRESSES)
  const controller = controllerFor(world, view, all, asked.host)
  const managed = all.filter((ingress) => controller && isManagedBy(controller.name, view, ingress))
  const rules = withinMatchLimit(() => rulesOf(all, managed, asked))
  return {
    gateway: undefined,
    className: controller?.className,
    secret: asked.request.isSecure ? secretFor(view, managed, asked.host) : undefined,
    entry: controller && entryOf(world, view, controller.workload, asked.port ?? (asked.request.isSecure ? 443 : 80)),
    rules: 'code' in rules ? [] : rules,
  }
}

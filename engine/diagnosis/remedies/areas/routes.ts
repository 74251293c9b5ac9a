/** Proposals for Ingresses, Gateways and HTTPRoutes. A route publishes its backend, so none is proposed on the grounds that it answers. */

import { keyFor } from '../../../api/object.ts'
import type { Service } from '../../../api/types.generated.ts'
import { storeOf } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'
import { similarName } from '../../../std/similar-name.ts'
import { intendedNameOf } from '../../model/near-object.ts'
import { withoutRole } from '../../requests/meant-service.ts'
import { servicesIn } from '../../requests/names.ts'
import { fieldValue, type Problem, type Proposers, setFields, setToEach } from '../proposal.ts'

const onlyOne = <Item>(items: readonly Item[]): Item | undefined => (items.length === 1 ? items[0] : undefined)

/** The port of the Service whose targetPort the route names, or else its only port. */
function meantServicePort(problem: Problem, name: string, written: string): number | undefined {
  const { world, object, field = [] } = problem
  const namespace = (fieldValue(problem, field.with(-1, 'namespace')) as string | undefined) ?? object?.namespace
  const { ports = [] } = (getObject(storeOf(world), 'services', keyFor(namespace, name)) as Service).spec
  const named = similarName(
    written,
    ports.flatMap((port) => port.name ?? []),
  )
  const meant = ports.find(
    (port) => String(port.targetPort) === written || (named !== undefined && port.name === named),
  )
  return (meant ?? onlyOne(ports))?.port
}

export const ROUTE_PROPOSERS: Proposers = {
  'route-backend-missing': (problem) => {
    const { service, namespace, near, name: route } = problem.cause
    if (near?.type === 'other-namespace') return []
    const names = servicesIn(problem.world, namespace).map(({ metadata }) => metadata.name)
    const withSameStem = names.find((name) => withoutRole(name) === withoutRole(service))
    // The Service has the name of the route, and the backend has a prefix or a suffix too.
    const namesake = names.find((name) => name === route && `-${service}-`.includes(`-${name}-`))
    return setToEach(problem, [intendedNameOf(near), withSameStem, namesake])
  },
  'route-backend-port-unknown': (problem) => {
    const { kind, service, port } = problem.cause
    const number = meantServicePort(problem, service, port)
    return setToEach(problem, [number && kind === 'Ingress' ? { number } : number])
  },
  'route-wrong-backend-protocol': (problem) => setToEach(problem, [problem.cause.served]),
  'ingress-body-too-large': (problem) => {
    const { bytes } = problem.cause
    return setToEach(problem, [bytes && `${Math.ceil(bytes / 1024 ** 2)}m`])
  },
  'route-class-unknown': (problem) => {
    const { className = '', classes } = problem.cause
    return setToEach(problem, [similarName(className, classes), onlyOne(classes)])
  },
  'route-certificate-missing': (problem) => {
    const { cause, field = [] } = problem
    return setToEach(problem, [intendedNameOf(cause.near)], cause.kind === 'Ingress' ? field : [...field, 'name'])
  },
  'route-parent-missing': (problem) => {
    const { field = [], cause } = problem
    const namesake = onlyOne(cause.gateways.filter((key) => key.endsWith(`/${cause.gateway}`)))
    const [namespace, name] =
      (namesake ?? similarName(keyFor(cause.namespace, cause.gateway), cause.gateways))?.split('/') ?? []
    if (!name) return []
    return [
      setFields(problem, name === cause.gateway ? [[...field, 'namespace'], namespace] : [[...field, 'name'], name]),
    ]
  },
}

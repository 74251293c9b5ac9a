/** Finds the port of a Service that a client or a route names. */

import { keyFor } from '../../api/object.ts'
import type { Service } from '../../api/types.generated.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { getObject } from '../../etcd/store.ts'
import { servicePortsFor } from '../../links/resolve.ts'

/** A port of a Service, by its number or its name. */
export interface ServicePortRef {
  readonly namespace: string
  readonly name: string
  readonly port: number | string
}

export const serviceTitleOf = ({ namespace, name }: ServicePortRef): string => `Service ${keyFor(namespace, name)}`

export const storedServiceOf = (world: World, { namespace, name }: ServicePortRef): Service | undefined =>
  getObject(storeOf(world), 'services', keyFor(namespace, name)) as Service | undefined

export const portIndexOf = (service: Service, { port }: ServicePortRef): number =>
  (service.spec?.ports ?? []).indexOf(servicePortsFor(service, port)[0]!)

export type ConnectionFailureReason = 'no-service' | 'no-port' | 'no-endpoint' | 'wrong-port'

/**
 * The IDs of the board's boxes and areas. Pods, components and etcd members have their names as IDs. All other IDs have a space, which no
 * name has.
 */

export const SERVICE_ID = 'the Service'

export const clientId = (index: number): string => `client ${index}`

export const cardId = (kind: string, name: string): string => `record ${kind} ${name}`

/** The row of the Pods' cards. */
export const RECORDS_AREA = 'the records of Pods'

/** The Pods that have no node are in the area of the node without a name. */
export const nodeAreaId = (node: string): string => `node ${node}`

/** With `show.pending`, the area of the Pods that wait for a node. */
export const PENDING_AREA = 'no node'

/** For an entry of `show.groups`. */
export const groupAreaId = (index: number): string => `group ${index}`

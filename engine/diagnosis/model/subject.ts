/** What a diagnosis is asked about. */

import type { KubeObject, ResourceName } from '../../api/object.ts'
import type { Notice } from '../../std/notice.ts'
import type { AccessRequest } from '../causes/refusals/authorization.ts'

export interface ObjectReference {
  /** `deployments.apps` */
  readonly resource: ResourceName
  readonly kind: string
  readonly namespace?: string
  readonly name: string
}

export const referenceTo = (resource: ResourceName, { kind = '', metadata }: KubeObject): ObjectReference => ({
  resource,
  kind,
  name: metadata.name,
  ...(metadata.namespace && { namespace: metadata.namespace }),
})

/** Everything that is wrong in the cluster, or in one namespace and in what it depends on. */
export interface ClusterSubject {
  readonly type: 'cluster'
  /** Does not trace the connections of Pods that are ready, whose cost grows with the square of the cluster's size. */
  readonly skipsReadyPrograms?: boolean
  readonly namespace?: string
  /** What the user is watching. Its failures come first. */
  readonly watched?: readonly ClientsSubject[]
}

/** Why the requests of the running traffic fail, or those of a customer of the course's shop. */
interface ClientsSubject {
  readonly type: 'traffic' | 'shop'
}

/** Why an object is not healthy, or does not go away. */
export interface ObjectSubject {
  readonly type: 'object'
  readonly object: ObjectReference
  /** Its time to become ready has passed, so a probe is blamed even in a container that has only just started. */
  readonly isOverdue?: boolean
}

/** Why a request or a connection fails. */
export interface RequestSubject {
  readonly type: 'request'
  /** `http://web/cart`, or `tcp://db:3306` for a connection alone. */
  readonly url: string
  /** The `Host` header, if it is not the host of the URL. */
  readonly hostHeader?: string
  /** The size of the file that the request uploads. */
  readonly bodyBytes?: number
  /** Where the name of a Service is looked up if no Pod sends the request. By default, `default`. */
  readonly namespace?: string
  /** The Pod or the node that sends it. By default, the user's workstation. */
  readonly from?: ObjectReference
  /** The labels of that Pod, in case it has been deleted since. */
  readonly senderLabels?: Readonly<Record<string, string>> | undefined
}

/** Why the API server refused a request. */
export interface RefusalSubject {
  readonly type: 'refusal'
  /** The message of the Status, as kubectl, an Event, a condition or a log repeats it. */
  readonly message: string
  /** The object that was sent, if it is known. */
  readonly sent?: KubeObject
  /** The namespace of the request, if neither `sent` nor `from` has it. */
  readonly namespace?: string
  /** The Pod that sent the request, or the object for which a controller sent it. */
  readonly from?: ObjectReference
}

/** Why RBAC would deny a request that has not been sent. */
interface AccessSubject {
  readonly type: 'access'
  readonly request: AccessRequest
}

/** Why something happened to a Pod, which may be gone by now. */
export interface HistorySubject {
  readonly type: 'history'
  readonly pod: ObjectReference
  /** `removed` covers eviction, preemption and deletion. */
  readonly question: 'restarted' | 'removed' | 'placed'
}

/** What is wrong in the text of a manifest. */
export interface ManifestSubject {
  readonly type: 'manifest'
  readonly text: string
  /** As the user wrote it. Standard input and an editor's buffer have none. */
  readonly path?: string
}

/** Why a line that was typed in a terminal failed. */
export interface CommandSubject {
  readonly type: 'command'
  readonly line: string
  readonly exitCode: number
  /** The end of what it printed, on both streams. */
  readonly output: string
  readonly notices?: readonly Notice[]
  /** The namespace of the terminal's current context. */
  readonly namespace: string
  /** The Pod or the node in whose shell it was typed. By default, the user's workstation. */
  readonly from?: ObjectReference
  /** Reads a file as the command would. Undefined if there is none. */
  readonly readFile: (path: string) => string | undefined
  /** The names in a folder, and those of the commands that the shell has. */
  readonly listFiles: (path: string) => readonly string[]
  readonly commandNames: readonly string[]
  /** Absent if the variables of the shell are not known. */
  readonly readVariable?: (name: string) => string | undefined
}

export type Subject =
  | ClusterSubject
  | ClientsSubject
  | ObjectSubject
  | RequestSubject
  | RefusalSubject
  | AccessSubject
  | HistorySubject
  | ManifestSubject
  | CommandSubject

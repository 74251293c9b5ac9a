/** The admission plugin interface: the requests a plugin handles, and its mutating and validating stages. */
import type { ResourceName } from '../../api/object.ts'
import type { Stage } from '../request-context.ts'

/** The operation on the object, which may differ from the verb: a PUT or an apply can create. */
export type AdmissionOperation = 'create' | 'update' | 'delete' | 'connect'

export interface AdmissionPlugin {
  readonly name: string
  readonly operations: readonly AdmissionOperation[]
  /** All when absent. */
  readonly resources?: readonly ResourceName[]
  /** Only the resource itself when absent. */
  readonly subresources?: readonly string[] | 'any'
  readonly mutate?: Stage
  readonly validate?: Stage
}

/** The admission plugin interface: the requests a plugin handles, and its mutating and validating stages. */
import type { KubeObject, ResourceName } from '../../api/object.ts'
import type { Stage } from '../request-context.ts'

/** The operation on the object, which may differ from the verb: a PUT or an apply can create. */
export type AdmissionOperation = 'create' | 'update' | 'delete' | 'connect'

export interface AdmissionPlugin {
  readonly name: string
  /** Runs only if --enable-admission-plugins names it. */
  readonly isOffByDefault?: true
  readonly operations: readonly AdmissionOperation[]
  /** The resources that the plugin handles. It handles all of them if this is absent. */
  readonly resources?: readonly ResourceName[]
  /** The subresources that the plugin handles. If this is absent, it handles only the main resource. */
  readonly subresources?: readonly string[] | 'any'
  readonly mutate?: Stage
  /** The resources that `mutate` reads to admit a new object. A change to one of them invalidates cached admission results. */
  readonly reads?: (object: KubeObject) => readonly ResourceName[]
  readonly validate?: Stage
}

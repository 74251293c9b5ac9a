/** The Services to which an Ingress or an HTTPRoute sends requests. It needs only a few rows of the table, which keeps the Map small. */
import type { FieldPath } from '../api/pod-template.ts'
import type { NameEdge, Port } from './edge.ts'
import { type Row, readNameEdges } from './row.ts'
import { DEFAULT_BACKEND, INGRESS_BACKENDS, RULE_BACKENDS } from './rows/routes.ts'

export interface ServiceBackend {
  readonly edge: NameEdge
  /** The mapping that has the name and the port. */
  readonly field: FieldPath
  readonly namespace: string
  readonly name: string
  readonly port: Port | undefined
  /** The paths of the rule. */
  readonly paths: readonly string[]
}

const ROWS: readonly Row[] = [INGRESS_BACKENDS, DEFAULT_BACKEND, { at: 'spec.rules.*', rows: [RULE_BACKENDS] }]

/** The default backend of an Ingress comes last. Mirrors are left out. */
export const serviceBackendsOf = (route: unknown): readonly ServiceBackend[] =>
  readNameEdges(ROWS, route).map((edge) => {
    const { path, target, port, urlPaths = [] } = edge
    const field = path.slice(0, -1)
    return {
      // A backend that states no port can only mean the port without a name.
      edge: port ? edge : { ...edge, port: { value: '', path: field } },
      field,
      namespace: target.namespace,
      name: target.name,
      port: port?.value,
      paths: urlPaths,
    }
  })

/** Replaces the spec of the Pod being admitted. */
import type { KubeObject } from '../../api/object.ts'
import type { Pod, PodSpec } from '../../api/types.generated.ts'
import type { Exchange } from '../exchange.ts'

export const withSpec = (exchange: Exchange, spec: PodSpec): Exchange =>
  spec === (exchange.object as Pod).spec
    ? exchange
    : { ...exchange, object: { ...exchange.object!, spec } as KubeObject }

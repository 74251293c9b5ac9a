/**
 * Finds the shape of a box that has only a label, such as `ConfigMap shop` or `kubelet`. Diagrams use it, so that a shape means the
 * same in them as in `drawing/model.ts`. `shapes.css` has the class `shape-NAME` for each.
 */
import { CAST } from './drawing/acts/cast.ts'
import { kindNamed } from './kind-shapes.ts'

export type ShapeName = 'record' | 'pod' | 'program' | 'actor' | 'service' | 'node' | 'disk'

export interface LabelShape {
  readonly name: ShapeName
  /** Only for an actor: the path of its icon. */
  readonly icon?: string
}

const actorWith = ({ icon }: { readonly icon: string }): LabelShape => ({ name: 'actor', icon })

export const CONTROLLER_ICON = CAST['replicaset-controller'].icon

/** The first pattern that matches an English label decides. */
const SHAPES: readonly (readonly [RegExp, LabelShape])[] = [
  [
    /^(You|User|Group|Client|Customers?|Jane|Helm|The (finder|thief))$|^kubectl( logs.*)?$|^helm \w+$/,
    actorWith(CAST.user),
  ],
  [/^(The )?kubelet$/, actorWith(CAST.kubelet)],
  [/^Scheduler$/, actorWith(CAST.scheduler)],
  [/^kube-proxy$/, actorWith(CAST['kube-proxy'])],
  [/^(\w+ controller|Controller( manager)?|Operator)$/, actorWith({ icon: CONTROLLER_ICON })],
  [/^(API server|DNS( server)?|CoreDNS|Container|systemd|gVisor|cloud-controller-manager)$/, { name: 'program' }],
  [/^(etcd|Registry)$/, { name: 'disk' }],
  [/^Node$|^(Node )?node-\d+$/, { name: 'node' }],
  [/^(Another |The \w+'s )?Pod( (?!template$)[a-z][\w-]*| on \S+)?$/, { name: 'pod' }],
  [/^Service( [a-z][\w-]*)?$/, { name: 'service' }],
]

/** A kind, perhaps with the name of an object. */
const RECORD = /^([A-Z]\w*)(?: [a-z][\w.-]*)?$/

/** These have an icon, but a label such as `Containers start` names no record. */
const NO_RECORDS = ['Client', 'Container', 'Node']

/** Undefined for a label that names nothing in a cluster, such as a question or a step. */
export function shapeOfLabel(englishLabel: string): LabelShape | undefined {
  const label = englishLabel.replaceAll('`', '')
  const known = SHAPES.find(([pattern]) => pattern.test(label))
  if (known) return known[1]
  const kind = kindNamed(RECORD.exec(label)?.[1] ?? '')
  return kind === undefined || NO_RECORDS.includes(kind) ? undefined : { name: 'record' }
}

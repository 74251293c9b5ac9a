/**
 * The icon of each kind of object, and the outlines of Pods, Services and nodes, as SVG path data. Figures, pictures, the
 * map, the prose and the preview images all draw from here. `shapes.css` gives HTML boxes the same outlines.
 */

interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

const box = (x: number, y: number, width: number, height: number): string => `M${x} ${y}h${width}v${height}h${-width}z`

const ring = (x: number, y: number, r: number): string =>
  `M${x} ${y}m${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`

/** A pea pod: two opposite corners are round. */
const pod = (x: number, y: number, width: number, height = width, r = height / 2): string =>
  `M${x} ${y + height}v${r - height}q0 ${-r} ${r} ${-r}h${width - r}v${height - r}q0 ${r} ${-r} ${r}z`

/** A hexagon that points left and right. */
const hexagon = (x: number, y: number, width: number, height: number, tip: number): string =>
  `M${x} ${y + height / 2}l${tip} ${-height / 2}h${width - 2 * tip}l${tip} ${height / 2}l${-tip} ${height / 2}h${2 * tip - width}z`

function rounded({ x, y, width, height }: Box, r: number): string {
  const corner = (dx: number, dy: number): string => `a${r} ${r} 0 0 1 ${dx} ${dy}`
  const across = width - 2 * r
  const down = height - 2 * r
  return `M${x + r} ${y}h${across}${corner(r, r)}v${down}${corner(-r, r)}h${-across}${corner(-r, -r)}v${-down}${corner(r, -r)}z`
}

/** A body, and then the front edge of its lid. */
function cylinder({ x, y, width, height }: Box, r: number): string {
  const arc = (dx: number): string => `a${width / 2} ${r} 0 0 1 ${dx} 0`
  return `M${x} ${y + r}${arc(width)}v${height - 2 * r}${arc(-width)}zm${width} 0${arc(-width)}`
}

/** The outline of a large object in an SVG. Every kind but Pod, Node, Service and `Disk` has square corners. */
export function outlineOf(kind: string, place: Box): string {
  const { x, y, width, height } = place
  if (kind === 'Pod' || kind === 'Node') return rounded(place, Math.min(10, height / 2, width / 2))
  if (kind === 'Disk') return cylinder(place, 7)
  return kind === 'Service' ? hexagon(x, y, width, height, Math.min(12, height / 3)) : box(x, y, width, height)
}

/** On a grid of 16 by 16: a tinted body, and lines over it. */
type Icon = readonly [body: string, lines: string]

const DISK = 'M2.5 4c0-3 11-3 11 0v8c0 3-11 3-11 0z'
const DISK_LID = 'M2.5 4c0 3 11 3 11 0'
const ARCH = 'M5.5 14V6.5a4.5 4.5 0 0 1 9 0V14z'

const ICONS: Readonly<Record<string, Icon>> = {
  Pod: [pod(1.5, 1.5, 13, 13, 9), ring(6, 10, 0.9) + ring(10, 6, 0.9)],
  Container: [box(1.5, 4, 13, 8.5), 'M5 6.5V10M8 6.5V10M11 6.5V10'],
  Service: [hexagon(0.8, 2.5, 14.4, 11, 3.2), 'M4 8h3l2-2.3h2M7 8l2 2.3h2'],
  EndpointSlice: [ring(3, 4, 1.3) + ring(3, 12, 1.3), 'M7 4h7M7 12h7M7 8h4'],
  Node: [box(2, 2, 12, 12), 'M2 8h12M4.5 5h1M4.5 11h1M9 5h2.5M9 11h2.5'],
  Ingress: [ARCH, 'M1 9h10M9 7l2 2-2 2'],
  HTTPRoute: ['M3 3h9l2.5 2.5L12 8H3z', 'M7 1v2M7 8v6.5M4.5 14.5h5'],
  Deployment: [pod(5, 5, 6, 6, 4), 'M14.5 8a6.5 6.5 0 1 1-2-4.7M13 .8v3h-3'],
  ReplicaSet: [pod(1.5, 5.5, 9, 9, 6), 'M6.5 2.5q1-1 3-1h5v5q0 2-1 3'],
  StatefulSet: [pod(4.5, 1, 7, 7, 4.5), 'M2 9.5v3c0 3 12 3 12 0v-3c0 3-12 3-12 0'],
  DaemonSet: [pod(4.5, 1, 7, 7, 4.5), box(1, 11, 3, 3) + box(6.5, 11, 3, 3) + box(12, 11, 3, 3)],
  Job: [pod(1.5, 1.5, 13, 13, 9), 'm5 8.3 2.2 2.2L11 6'],
  CronJob: [ring(8, 8, 6.5), 'M8 4.5V8l2.5 2'],
  HorizontalPodAutoscaler: ['M2.5 13a6.8 6.8 0 1 1 11 0z', 'm8 10 3-4M4 8.5h.5M7 5v.5'],
  PodDisruptionBudget: ['M1.5 8a6.5 6.5 0 0 1 13 0z', 'M8 8v5q0 1.5-1.5 1.5T5 13'],
  PersistentVolumeClaim: ['M1.5 3.5h13v3a1.5 1.5 0 0 0 0 3v3h-13v-3a1.5 1.5 0 0 0 0-3z', 'm5.7 8.2 1.6 1.6 3-3.3'],
  PersistentVolume: [DISK, `${DISK_LID}M2.5 8c0 3 11 3 11 0`],
  StorageClass: [DISK, `${DISK_LID}M8 8.3v4M6 10.3h4`],
  ConfigMap: ['M3 1.5h6.5L13 5v9.5H3z', 'M5.5 8h5M5.5 11h5M5.5 5H8'],
  Secret: [box(3, 7, 10, 7.5), 'M5 7V4.5a3 3 0 0 1 6 0V7M8 10v1.5'],
  Namespace: [box(5.5, 5.5, 5, 5), 'M2 5V2h3M11 2h3v3M14 11v3h-3M5 14H2v-3'],
  ResourceQuota: ['M8 8V1.5A6.5 6.5 0 0 1 14.5 8z', ring(8, 8, 6.5)],
  NetworkPolicy: ['M8 1.5l5.5 2V8q0 4.5-5.5 6.5Q2.5 12.5 2.5 8V3.5z', 'M5.5 7.5h5'],
  ServiceAccount: [box(1, 3, 14, 10), `${ring(5.5, 6.7, 1.1)}M3.5 10.5h4M10 6.5h2.5M10 9.5h2.5`],
  Role: [ring(5, 11, 3.2), 'M7.3 8.7 14 2M12 4l2 2M9.8 6.2l1.5 1.5'],
  RoleBinding: [ring(5, 8, 4), ring(11, 8, 4)],
  Client: [`${ring(8, 4.5, 2.8)}M2.5 14.5q0-5 5.5-5t5.5 5z`, ''],
  ControlPlane: [
    ring(8, 8, 4.7),
    `${ring(8, 8, 1.2)}M8 1v2M8 13v2M2 4.5l1.7 1M12.3 10.5l1.7 1M2 11.5l1.7-1M12.3 5.5l1.7-1`,
  ],
}

const OTHER: Icon = ['M8 1.5 14.5 8 8 14.5 1.5 8z', '']

/** Kinds that do the same job share an icon. */
const SAME_AS: Readonly<Record<string, string>> = {
  Endpoints: 'EndpointSlice',
  Gateway: 'Ingress',
  ReplicationController: 'ReplicaSet',
  Volume: 'PersistentVolume',
  PV: 'PersistentVolume',
  PVC: 'PersistentVolumeClaim',
  LimitRange: 'ResourceQuota',
  ClusterRole: 'Role',
  ClusterRoleBinding: 'RoleBinding',
  User: 'Client',
  Group: 'Client',
}

/** The kinds that have an icon of their own. */
export const KINDS_WITH_ICONS: readonly string[] = Object.keys(ICONS)

/** The kind with an icon that a name stands for: `Pod`, `PVC`, or a resource such as `deployments.apps`. */
export function kindNamed(name: string): string | undefined {
  const word = name.toLowerCase().split('.')[0]!
  const forms = [word, word.replace(/s$/, ''), word.replace(/es$/, ''), word.replace(/ies$/, 'y')]
  const kind = [...KINDS_WITH_ICONS, ...Object.keys(SAME_AS)].find((one) => forms.includes(one.toLowerCase()))
  return kind && (SAME_AS[kind] ?? kind)
}

export const iconOf = (kind: string): Icon => ICONS[kindNamed(kind) ?? ''] ?? OTHER

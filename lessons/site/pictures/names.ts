/** The names of all pictures. A picture is a live diagram of the simulated cluster in a lesson. */
export const PICTURE_NAMES = [
  'timeline',
  'packet-path',
  'scheduler-matrix',
  'rollout',
  'reconcile',
  'volumes',
  'node-resources',
  'network-policy',
  'rbac',
] as const

export type PictureName = (typeof PICTURE_NAMES)[number]

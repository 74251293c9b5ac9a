/** The live pictures that a lesson can place inline or open on the stage. */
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

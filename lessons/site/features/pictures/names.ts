/** The names of all pictures. */
export const PICTURE_NAMES = [
  'timeline',
  'packet-path',
  'dns-lookup',
  'http-route',
  'scheduler-matrix',
  'rollout',
  'reconcile',
  'volumes',
  'node-resources',
  'quotas',
  'network-policy',
  'rbac',
  'gates',
  'owners',
  'config-values',
  'applied-fields',
  'watch',
] as const

export type PictureName = (typeof PICTURE_NAMES)[number]

/** The diagrams, which are pictures whose content a figure's file describes. Only figures can show them. */
export const DIAGRAM_NAMES = ['sequence', 'control-loop', 'pipeline', 'store'] as const

export const isDiagram = (name: string): boolean => DIAGRAM_NAMES.some((diagram) => diagram === name)

export const FIGURE_PICTURE_NAMES = [...PICTURE_NAMES, ...DIAGRAM_NAMES] as const

export type FigurePictureName = (typeof FIGURE_PICTURE_NAMES)[number]

/** The options of pictures whose value is a text. Each picture reads some of them. */
export const PICTURE_OPTION_NAMES = [
  'subject',
  'namespace',
  'from',
  'to',
  'port',
  'connection',
  'direction',
  'bytes',
  'focus',
  'header',
  'requests',
  'verb',
  'command',
  'resource',
  'fields',
  'phase',
  'gates',
  'role',
  'lanes',
] as const

export type PictureOptionName = (typeof PICTURE_OPTION_NAMES)[number]

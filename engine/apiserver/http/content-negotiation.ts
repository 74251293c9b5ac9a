/**
 * Content negotiation: picks the media type and the Table or PartialObjectMetadata transform from the Accept header.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/negotiation/negotiate.go, go-restful's own check
 */
import { failure, type Status } from '../../api/status.ts'
import type { Verb } from '../request.ts'
import { BODY_TYPES, JSON_TYPE, PROTOBUF_TYPE, YAML_TYPE } from './body.ts'

export type Transform = 'Table' | 'PartialObjectMetadata' | 'PartialObjectMetadataList'

export interface ResponseFormat {
  readonly mediaType: string
  readonly transform?: Transform
  /** `v1` or `v1beta1` of meta.k8s.io. */
  readonly version?: string
}

interface Clause {
  readonly type: string
  readonly quality: number
  readonly parameters: Readonly<Record<string, string>>
}

function clauseOf(text: string): Clause {
  const [type = '', ...rest] = text.split(';').map((part) => part.trim())
  const parameters = Object.fromEntries(rest.map((part) => part.split('=', 2) as [string, string]))
  return { type, quality: Number(parameters.q ?? 1), parameters }
}

const clausesOf = (header: string): readonly Clause[] =>
  header
    .split(',')
    .map(clauseOf)
    .sort((a, b) => b.quality - a.quality)

/** go-restful checks first and accepts only exact types or the full wildcard. */
const isRouted = (header: string): boolean =>
  header.split(',').some((part) => {
    const type = part.split(';', 1)[0]!.trim()
    return type === '*/*' || BODY_TYPES.includes(type)
  })

const TRANSFORMS: readonly string[] = ['Table', 'PartialObjectMetadata', 'PartialObjectMetadataList']

function formatOfClause({ type, parameters }: Clause): ResponseFormat | undefined {
  const mediaType = type === '*/*' || type === 'application/*' ? JSON_TYPE : type
  if (!BODY_TYPES.includes(mediaType)) return undefined
  const { as, g, v, stream, sv } = parameters
  if (sv || (stream && (stream !== 'watch' || mediaType === YAML_TYPE))) return undefined
  if ((as ?? g ?? v) === undefined) return { mediaType }
  if (!TRANSFORMS.includes(as ?? '') || g !== 'meta.k8s.io' || (v !== 'v1' && v !== 'v1beta1')) return undefined
  return { mediaType, transform: as as Transform, version: v }
}

/** Media types of watch streams. */
export const WATCH_MEDIA_TYPES = [JSON_TYPE, PROTOBUF_TYPE].map((type) => `${type};stream=watch`)

function notRouted(verb: Verb): Status {
  const types = verb === 'list' || verb === 'watch' ? [...BODY_TYPES, ...WATCH_MEDIA_TYPES] : BODY_TYPES
  return failure(406, 'NotAcceptable', `406: Not Acceptable\n\nAvailable representations: ${types.join(', ')}`, {})
}

export const notAcceptable = (types: readonly string[] = BODY_TYPES): Status =>
  failure(406, 'NotAcceptable', `only the following media types are accepted: ${types.join(', ')}`)

export const JSON_FORMAT: ResponseFormat = { mediaType: JSON_TYPE }

/** Picks the format. `isStored` is false for reviews, which have no transforms; `hasRouter` is false if go-restful is not used. */
export function negotiate(
  header: string | undefined,
  verb: Verb,
  isStored: boolean,
  hasRouter = true,
): ResponseFormat | Status {
  if (!header) return JSON_FORMAT
  if (hasRouter && !isRouted(header)) return notRouted(verb)
  for (const clause of clausesOf(header)) {
    const format = formatOfClause(clause)
    if (format && (isStored || !format.transform)) return format
  }
  return notAcceptable()
}

/** Whether the client accepts aggregated discovery. */
export function wantsAggregated(header: string | undefined): boolean {
  for (const { type, parameters } of clausesOf(header ?? '')) {
    if (type !== JSON_TYPE) continue
    if (parameters.as === undefined) return false
    if (parameters.as === 'APIGroupDiscoveryList' && parameters.v === 'v2') return true
  }
  return false
}

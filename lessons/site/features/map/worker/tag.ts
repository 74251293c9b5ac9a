/** Builds the tags that the topics write on objects. */
import { amountOf } from '#engine/api/quantity-units.ts'
import type { PodDisplayState } from '../../../ui/cluster/scene.ts'
import type { Tag } from '../topics.ts'

export type Tags = readonly Tag[]

/** A field that is not set has no tag. */
export const tag = (field: string, value: string | number | boolean | undefined, isLink = false): Tags =>
  value === undefined || value === '' ? [] : [{ field, value: String(value), isLink }]

export const withHealth = (tags: Tags, health: PodDisplayState | undefined): Tags =>
  tags.map((one) => ({ ...one, health }))

/** How much of a quantity is taken. */
export const meter = (field: string, used: string | number, total: string | number): Tag => ({
  field,
  value: `${used} / ${total}`,
  share: amountOf(used) < amountOf(total) ? amountOf(used) / amountOf(total) : 1,
})

export const pairsOf = (values: object | undefined): readonly string[] =>
  Object.entries(values ?? {}).map((pair) => pair.join('='))

const MAX_VALUE_LENGTH = 24

/** The fields of a mapping that have a short value of one line. */
export const shortFields = (values: object | undefined): Tags =>
  Object.entries(values ?? {}).flatMap(([field, value]) =>
    typeof value === 'object' || String(value).length > MAX_VALUE_LENGTH || String(value).includes('\n')
      ? []
      : tag(field, value),
  )

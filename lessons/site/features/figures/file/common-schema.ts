/** The values that a figure's schema shares with those of its diagrams. */
import { z } from 'zod'

export const identifier = z.string().regex(/^[a-zA-Z][\w-]*$/, 'must start with a letter, and have no spaces or dots')

export const scalar = z.union([z.string(), z.number()])

export const labels = z.record(z.string(), z.string())

/** The same in all languages, or one text for each. */
export const text = z.union([scalar, z.strictObject({ en: z.string(), 'zh-cn': z.string().optional() })])

export const conditions = z.record(z.string(), z.union([scalar, z.array(scalar)]))

export const reading = z.strictObject({
  resource: z.string().default('pods'),
  namespace: z.string().default('default'),
  name: z.string().optional(),
  labels: labels.default({}),
  where: z.record(z.string(), z.union([scalar, z.boolean()])).default({}),
  path: z.string().optional(),
})

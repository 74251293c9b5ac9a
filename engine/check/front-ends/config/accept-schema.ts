/** The schema of `ignore` and `severity` in `kubefold.yaml`. */
import * as z from 'zod'
import { reject } from '../../schema/problems.ts'

const pattern = z.string().min(1).optional()

export const ignoreEntry = z
  .strictObject({
    rule: pattern.meta({
      description: 'The name in brackets after a finding. `*` stands for any text.',
      examples: ['latest-tag'],
    }),
    object: pattern.meta({
      description:
        'The object as the report names it, or the Flux or Argo CD object that deploys it. `*` stands for any text.',
      examples: ['Deployment shop/*'],
    }),
    path: pattern.meta({
      description: 'The file of the finding, or of the object that deploys it, in .gitignore syntax.',
      examples: ['vendor/'],
    }),
    reason: z.string().meta({ description: 'Why the findings are accepted.', examples: ['Maintained upstream.'] }),
  })
  .check((context) => {
    const { rule, object, path, reason } = context.value
    if (!rule && !object && !path) reject(context, 'would ignore every finding', 'Add "rule", "object" or "path".')
    if (reason.trim() === '') reject(context, 'is empty', 'Say why the findings are accepted.', ['reason'])
  })

export const severities = z.record(z.string().min(1), z.enum(['error', 'warning', 'note', 'off']))

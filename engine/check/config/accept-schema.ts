/** The schema of `ignore` and `severity` in `kubefold.yaml`. */
import * as z from 'zod'
import { reject } from '../schema/problems.ts'

const pattern = z.string().min(1).optional()

export const ignoreEntry = z
  .strictObject({
    rule: pattern.meta({
      description:
        'The rule whose findings are accepted. A report prints its name in brackets after each finding. `*` matches any text.',
      examples: ['latest-tag'],
    }),
    object: pattern.meta({
      description:
        'The object whose findings are accepted, written as the report names it. You can also name the Flux or Argo CD object that deploys it. `*` matches any text.',
      examples: ['Deployment shop/*'],
    }),
    path: pattern.meta({
      description:
        'The files whose findings are accepted, as a pattern in .gitignore syntax. It is compared with the file of the finding, and with the file of the Flux or Argo CD object that deploys it.',
      examples: ['vendor/'],
    }),
    reason: z.string().meta({
      description: 'Your reason for accepting these findings, for the next person who reads this file.',
      examples: ['Maintained upstream.'],
    }),
  })
  .check((context) => {
    const { rule, object, path, reason } = context.value
    if (!rule && !object && !path) reject(context, 'would ignore every finding', 'Add "rule", "object" or "path".')
    if (reason.trim() === '') reject(context, 'is empty', 'Say why the findings are accepted.', ['reason'])
  })

export const severities = z.record(z.string().min(1), z.enum(['error', 'warning', 'note', 'off', 'default']))

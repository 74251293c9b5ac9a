/** The rule `assumption`: with `--no-assumptions`, each assumption that the checker made is an error. */

import type { Assumption } from '../../model/objects/assumption.ts'
import { addToAssumed } from '../assume-fix.ts'
import type { Rule } from '../rule.ts'

export interface AssumptionCause {
  readonly type: 'forbidden-assumption'
  readonly assumption: Assumption
}

const FIX = 'Describe it in kubefold.yaml, or run without --no-assumptions.'

export const assumptionRule: Rule<AssumptionCause> = {
  name: 'assumption',
  severity: 'error',
  description: 'The result rests on an assumption, and --no-assumptions was given.',
  why: 'To simulate your manifests, kubefold had to assume something that they do not say, such as the size of the nodes or the behaviour of an image. Your cluster may differ.',
  fix: FIX,
  describe: ({ assumption }) => ({
    message: `assumption about ${assumption.subject}`,
    because: [assumption.message],
    fix: assumption.type === 'assumed-to-exist' ? `If it exists, ${addToAssumed(assumption.subject)}.` : FIX,
  }),
}

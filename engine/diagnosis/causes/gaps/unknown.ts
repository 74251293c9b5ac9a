/** The cause with which a chain ends if no detector knows more. */

import { named } from '../../text/cause-text.ts'
import type { CauseDefinitions } from '../definition.ts'

export type UnknownCause =
  /** Something is wrong, and the diagnosis cannot tell why. */
  { readonly type: 'unknown' }

export const UNKNOWN_CAUSES: CauseDefinitions<UnknownCause> = {
  unknown: {
    lesson: 'troubleshooting/broken-workloads',
    en: (_, { object }) => ({ statement: `kubefold does not know the cause${object ? ` in ${named(object)}` : ''}.` }),
    'zh-cn': (_, { object }) => ({ statement: `kubefold 不知道${object ? ` ${named(object)} 出问题的` : ''}原因。` }),
    isConcludedFromBehaviour: true,
  },
}

/** The text of every cause. */

import type { Cause } from '../model/cause.ts'
import type { Link } from '../model/chain.ts'
import { ADMISSION_TEXTS } from './admission.ts'
import { APPLICATION_TEXTS } from './applications.ts'
import { AUTHORIZATION_TEXTS } from './authorization.ts'
import { type CauseText, type CauseTexts, type Language, named, type Wording } from './cause-text.ts'
import { COMMAND_TEXTS } from './commands.ts'
import { CONTROL_PLANE_TEXTS } from './control-plane.ts'
import { DELETION_TEXTS } from './deletion.ts'
import { GAP_TEXTS } from './gaps.ts'
import { HISTORY_TEXTS } from './history.ts'
import { MANIFEST_TEXTS } from './manifests.ts'
import { NODE_TEXTS } from './nodes.ts'
import { OBSERVATION_TEXTS } from './observations.ts'
import { REAL_CLUSTER_TEXTS } from './real-clusters.ts'
import { REQUEST_TEXTS } from './requests.ts'
import { SCHEDULING_TEXTS } from './scheduling.ts'
import { STORAGE_TEXTS } from './storage.ts'
import { VALIDATION_TEXTS } from './validation.ts'
import { WORKLOAD_TEXTS } from './workloads.ts'

export const CAUSE_TEXTS: CauseTexts<Cause> = {
  ...WORKLOAD_TEXTS,
  ...APPLICATION_TEXTS,
  ...MANIFEST_TEXTS,
  ...AUTHORIZATION_TEXTS,
  ...ADMISSION_TEXTS,
  ...VALIDATION_TEXTS,
  ...REQUEST_TEXTS,
  ...SCHEDULING_TEXTS,
  ...STORAGE_TEXTS,
  ...NODE_TEXTS,
  ...CONTROL_PLANE_TEXTS,
  ...DELETION_TEXTS,
  ...HISTORY_TEXTS,
  ...COMMAND_TEXTS,
  ...OBSERVATION_TEXTS,
  ...GAP_TEXTS,
  ...REAL_CLUSTER_TEXTS,
  unknown: {
    lesson: 'troubleshooting/broken-workloads',
    en: (_, { object }) => ({ statement: `kubefold does not know the cause${object ? ` in ${named(object)}` : ''}.` }),
    'zh-cn': (_, { object }) => ({ statement: `kubefold 不知道${object ? ` ${named(object)} 出问题的` : ''}原因。` }),
  },
}

export function wordingOf(link: Link, language: Language): Wording {
  const text = CAUSE_TEXTS[link.cause.type] as CauseText<Cause>
  return text[language](link.cause, link)
}

export function lessonOf({ cause }: Link): string {
  const text = CAUSE_TEXTS[cause.type] as CauseText<Cause>
  return text.lessonFor?.(cause) ?? text.lesson
}

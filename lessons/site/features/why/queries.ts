/** What the "Why?" panel asks the cluster's worker. */

import { isObserved } from '#engine/cluster/world.ts'
import type { Language } from '../../platform/language.ts'
import type { WhyQuestion } from '../../session/messages.ts'
import type { Cluster } from '../../session/worker/session.ts'
import { answerWhy, type WhyResult } from './answers.ts'
import { answerObserved } from './observed-answers.ts'

export const why = ({ viewedWorld }: Cluster, question: WhyQuestion, language: Language): WhyResult | undefined =>
  (isObserved(viewedWorld) ? answerObserved : answerWhy)(viewedWorld, question, language)

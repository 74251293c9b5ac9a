/** Answers the page's "Why?" questions with the engine's diagnosis, in the web worker. */

import type { EndedLine } from '#engine/cluster/terminal/help-state.ts'
import { lastEndedLine } from '#engine/cluster/terminal/typed-lines.ts'
import type { World } from '#engine/cluster/world.ts'
import { diagnose } from '#engine/diagnosis/diagnose.ts'
import { type Chain, rootOf } from '#engine/diagnosis/model/chain.ts'
import { referenceTo, type Subject } from '#engine/diagnosis/model/subject.ts'
import { distinctChains, type Findings } from '#engine/diagnosis/questions/findings.ts'
import { findingsAbout } from '#engine/diagnosis/questions/investigate.ts'
import { LESSON_TITLES } from '#engine/diagnosis/questions/lesson-titles.ts'
import { REPORT_TEXTS } from '#engine/diagnosis/questions/report-texts.ts'
import { diagnoseTerminal, findingsSince } from '#engine/diagnosis/terminal/last-line.ts'
import { type Answer, answerOf } from '#engine/diagnosis/text/answer.ts'
import { getOwn } from '#engine/std/own.ts'
import type { Language } from '../../platform/language.ts'
import type { WhyQuestion } from '../../session/messages.ts'
import { terminalIn } from '../../session/worker/session.ts'
import { objectAt } from '../../ui/cluster/scene.ts'
import { requestSubjectOf } from '../browser/access.ts'

export interface PageAnswer extends Answer {
  readonly lessonTitle: string
}

export interface WhyResult {
  /** The most likely cause, or that none was found. */
  readonly headline: string
  readonly answers: readonly PageAnswer[]
  /** The problems of the cluster, if the cause of a failed command is unknown. */
  readonly clusterProblems: readonly PageAnswer[]
  /** The command that a question from a terminal is about. */
  readonly line?: string
  /** Where that command is in the terminal's output, to ask about it again. */
  readonly ended?: EndedLine | undefined
  /** Whether something is wrong or still recovering. A Pod's history is no problem. */
  readonly hasProblem: boolean
}

function findingsFor(world: World, question: WhyQuestion): Findings | undefined {
  const chainsOf = (subject: Subject) => distinctChains(diagnose(world, subject))
  if (question.type === 'terminal') {
    const terminal = terminalIn(world, question.terminal)
    return question.about ? findingsSince(world, terminal, question.about) : diagnoseTerminal(world, terminal)
  }
  if (question.type === 'request') {
    const topic = requestSubjectOf(world, question.url)
    return { topic, chains: chainsOf(topic) }
  }
  if (question.type === 'history') {
    const [namespace = '', name = ''] = question.key.split('/')
    const pod = { resource: 'pods', kind: 'Pod', namespace, name }
    const topic = { type: 'history', pod, question: question.event } as const
    return { topic, chains: chainsOf(topic) }
  }
  const found = objectAt(world, question.resource, question.key)
  const object = found && referenceTo(question.resource, found)
  return object && findingsAbout(world, { type: 'named', objects: [object] }, [object])
}

export function pageAnswer(chain: Chain, language: Language): PageAnswer {
  const answer = answerOf(chain, language)
  return { ...answer, lessonTitle: getOwn(LESSON_TITLES, answer.lesson)?.[language === 'en' ? 0 : 1] ?? answer.lesson }
}

/** Undefined if the question's object does not exist in this world. */
export function answerWhy(world: World, question: WhyQuestion, language: Language): WhyResult | undefined {
  const findings = findingsFor(world, question)
  if (!findings) return undefined
  const { topic, chains, earlierFailures = [], observations = [], clusterProblems = [] } = findings
  const answers = [...chains, ...earlierFailures, ...observations].map((chain) => pageAnswer(chain, language))
  const texts = REPORT_TEXTS[language]
  const cause = answers[0]?.cause ?? texts.nothingFound(topic)
  const opening = earlierFailures.length > 0 ? texts.failedEarlier : observations.length > 0 && texts.observed
  return {
    headline: opening ? `${opening} ${cause}` : cause,
    answers,
    clusterProblems: clusterProblems.map((chain) => pageAnswer(chain, language)),
    hasProblem:
      topic.type !== 'history' && chains.some((chain) => rootOf(chain).cause.type !== 'command-obstacle-gone'),
    ...(topic.type === 'command' &&
      question.type === 'terminal' && {
        line: topic.line,
        ended: question.about ?? lastEndedLine(terminalIn(world, question.terminal)),
      }),
  }
}

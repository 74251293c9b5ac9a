/**
 * The three laws of advice, as one check of what `why --fix` says about a cluster.
 *
 * 1. An edit changes something.
 * 2. It touches only what the cause names.
 * 3. Nothing that was tried and failed is suggested, and nothing that worked is said to fail.
 *
 * To build a cluster takes longer than to check it. So the tests that already build one for each example (`agreement/examples.nightly.test.ts`)
 * and for each drill (`course/drill-diagnosis.nightly.test.ts`) call this check. `report-advice-laws.ts` has the laws for `kubefold check`.
 */
import { isDeepStrictEqual } from 'node:util'
import { pathText } from '../../engine/api/pod-template.ts'
import { storeOf, type World } from '../../engine/cluster/world.ts'
import { type Chain, rootOf } from '../../engine/diagnosis/model/chain.ts'
import type { SetField } from '../../engine/diagnosis/model/edit.ts'
import { listText } from '../../engine/diagnosis/questions/report.ts'
import { REPORT_TEXTS } from '../../engine/diagnosis/questions/report-texts.ts'
import { storedObject } from '../../engine/diagnosis/refusals/sender.ts'
import { type Attempt, attemptsFor } from '../../engine/diagnosis/remedies/attempts.ts'
import { isSameObject } from '../../engine/diagnosis/remedies/commands.ts'
import { conclusionOf } from '../../engine/diagnosis/remedies/conclusion.ts'
import type { Proposal } from '../../engine/diagnosis/remedies/proposal.ts'
import { proposalsFor } from '../../engine/diagnosis/remedies/proposals.ts'
import { faultKey } from '../../engine/diagnosis/remedies/symptoms.ts'
import { answerOf } from '../../engine/diagnosis/text/answer.ts'
import { clusterFrom } from '../../engine/index.ts'
import { jsonAtPath, scalarsIn } from '../../engine/std/json-value.ts'
import { faultsIn } from './faults.ts'

const editsOf = (proposal: Proposal): readonly SetField[] => proposal.filter((step) => step.type === 'set')

const editText = ({ target, path, value }: SetField): string =>
  `${target.kind} ${target.name} ${pathText(path)} = ${JSON.stringify(value)}`

function changesNothing(world: World, { target, path, value }: SetField): boolean {
  return isDeepStrictEqual(jsonAtPath(storedObject(storeOf(world), target), ...path), value)
}

/** A cause that lies in a whole Pod spec or container does not thereby name each field in it. */
const isWhole = (field: SetField['path']): boolean =>
  field.at(-1) === 'spec' || /^(initC|c)ontainers$/.test(String(field.findLast((step) => typeof step === 'string')))

/**
 * Whether the answer tells the user about the field that an edit sets, as the second law demands. There are two ways to do so:
 *
 * - A link of the chain points at that field, at a part of it, or at a field that contains it and is less than a whole Pod spec or container.
 * - The answer mentions the edited object, and its sentences have the name of the field, such as `runAsUser`.
 */
function isNamed(chain: Chain, { target, path }: SetField): boolean {
  const links = chain.filter(({ object }) => isSameObject(object, target))
  const liesOnPath = (field: SetField['path']): boolean =>
    field.every((step, depth) => depth >= path.length || step === path[depth])
  if (links.some(({ field }) => field?.length && liesOnPath(field) && (path.length <= field.length || !isWhole(field))))
    return true
  const { steps, fix } = answerOf(chain, 'en')
  const words = [...steps.map(({ statement }) => statement), fix].join(' ')
  const last = String(path.findLast((step) => typeof step === 'string'))
  // An item of `rules` is called a rule.
  const name = typeof path.at(-1) === 'number' ? last.replace(/s$/, '') : last
  // A cause that lies in several objects, such as cordoned nodes, points at the field in the first, and lists the others.
  const isSameField = isDeepStrictEqual(path, rootOf(chain).field)
  return (links.length > 0 || words.includes(`\`${target.name}\``)) && (isSameField || words.includes(name))
}

/** Runs the commands without the trial. They have worked if the cause is then gone, and no fault is new. */
function works(world: World, chain: Chain, { trial }: Attempt): boolean {
  const copy = clusterFrom(world)
  for (const { line } of trial.commands) copy.run(line)
  copy.advance('7m')
  const others = faultsIn(world)
    .map((fault) => faultKey(world, fault))
    .filter((key) => key !== faultKey(world, chain))
  return faultsIn(copy.world()).every((fault) => others.includes(faultKey(copy.world(), fault)))
}

function breachesByTrials(world: World, chain: Chain): readonly string[] {
  const attempts = attemptsFor(world, { type: 'cluster' }, chain) ?? []
  const remedy = conclusionOf(chain, attempts)
  const printed = listText('', [chain], { language: 'en', width: 100_000, remedyOf: () => remedy })
  const suggestion = printed.split(REPORT_TEXTS.en.suggestion)[1]
  const failed = attempts.filter(({ trial }) => trial.verdict === 'failed')
  const isAdvised = ({ proposal, trial }: Attempt): boolean => {
    if (suggestion === undefined) return trial.commands.every(({ line }) => printed.includes(line))
    // A sentence names a value alone, as in `80`, or after its key, as in `maxSurge: 0`.
    return editsOf(proposal)
      .flatMap(({ path, value }) => scalarsIn(value, String(path.at(-1))))
      .every(([key, value]) => suggestion.includes(`\`${value}\``) || suggestion.includes(`\`${key}: ${value}\``))
  }
  const hasWorked = (attempt: Attempt): boolean =>
    attempt.trial.verdict === 'failed'
      ? !attempt.trial.isHarmful && works(world, chain, attempt)
      : attempt.trial.verdict !== 'undecided'
  const denied = printed.includes(REPORT_TEXTS.en.triedInVain) ? attempts.filter(hasWorked) : []
  const linesOf = ({ trial }: Attempt): string => trial.commands.map(({ line }) => line).join('; ')
  return [
    ...failed.filter(isAdvised).map((attempt) => `failed, and is suggested: ${linesOf(attempt)}`),
    ...denied.map((attempt) => `worked, and is said to fail: ${linesOf(attempt)}`),
  ]
}

/** One line for each breach of a law. The proposals of every root cause are checked and tried. */
export function breachesOfAdviceLaws(world: World): readonly string[] {
  return faultsIn(world).flatMap((chain) => {
    const edits = proposalsFor(world, chain).flatMap(editsOf)
    return [
      ...edits.filter((edit) => changesNothing(world, edit)).map((edit) => `changes nothing: ${editText(edit)}`),
      ...edits.filter((edit) => !isNamed(chain, edit)).map((edit) => `is not named: ${editText(edit)}`),
      ...breachesByTrials(world, chain),
    ].map((breach) => `${rootOf(chain).cause.type}: ${breach}`)
  })
}

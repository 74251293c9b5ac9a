/**
 * Decides whether an expectation that no mutant has broken is excused, because it bans a mistake that no mutant makes.
 * It is then "out of reach". Otherwise it is too loose, or its Check never puts it to the test, and `--mutate` fails.
 *
 * Examples are a ban on Services of the type `ExternalName`, and one on a connection that two NetworkPolicies each
 * block. The report says so and the command does not fail, so the user must make that mistake by hand to test the ban.
 */
import { closestName } from '../../../std/did-you-mean.ts'
import { kindOf } from '../../model/objects/identity.ts'
import type { Edit } from '../../mutations/mutation.ts'
import { allExpectationsOf, appliesThroughout } from '../file/check-file.ts'
import { type Ban, banOf } from './bans.ts'
import { type AnyExpectation, checkWithout, expectationKey, type PartedCheck } from './expectations.ts'
import type { Candidate } from './list-mutants.ts'
import { mutantInputs } from './mutant-inputs.ts'
import { runTrial } from './trial.ts'

/**
 * Whether the edit of a mutant sets a field that the ban names, to a value that the ban should have noticed.
 *
 * Any boolean or amount counts. A string has too many values for that, so it counts only if the ban nearly names it.
 * For example, `image == 'latest'` and `endsWith(':lastest')` were both meant to catch `web:latest`.
 */
function slipsThrough(edit: Edit, { words }: Ban): boolean {
  if (edit.type !== 'set' || !words.includes(String(edit.path.at(-1)))) return false
  const { path, value } = edit
  // A port, like a name, identifies something, and is no amount.
  if (typeof value !== 'string') return typeof value !== 'object' && !/port$/i.test(String(path.at(-1)))
  // An image without a tag does not count. It ends in its name, which the ban may mention only to pick the Pods.
  if (path.at(-1) === 'image' && !/:[^/]*$/.test(value)) return false
  const ending = value.split(/\W/).at(-1)!
  return words.flatMap((word) => word.split(/\W/)).some((word) => closestName(word, [ending]) !== undefined)
}

/**
 * Whether the ban breaks once all NetworkPolicies are removed. Several may each block the connection, so that no single
 * mutant opens it.
 */
function breaksWithoutPolicies(ban: AnyExpectation, parted: PartedCheck, candidates: readonly Candidate[]): boolean {
  const [first, ...others] = candidates.filter(
    ({ mutation, target }) => mutation.type === 'omitted-object' && kindOf(target) === 'NetworkPolicy',
  )
  if (!first) return false
  const inputs = others.reduce(
    (left, { target, mutation }) => mutantInputs(left, target, mutation),
    first.subject.inputs,
  )
  const otherExpectations = allExpectationsOf(parted.check).filter((one) => one !== ban)
  const trial = runTrial({ ...first, subject: { ...first.subject, inputs } }, checkWithout(parted, otherExpectations))
  return trial.broken.includes(expectationKey(ban))
}

/**
 * Whether the expectation is excused. It must be a ban under `always` or `never`. A ban on connections must break once all
 * NetworkPolicies are removed. For any other ban, no mutant that weakens the manifests may have made a change that it should have
 * noticed.
 * @param deployed The mutants that were installed. None of them has broken the expectation.
 */
export function isOutOfReach(
  expectation: AnyExpectation,
  parted: PartedCheck,
  deployed: readonly Candidate[],
): boolean {
  if (!appliesThroughout(expectation)) return false
  const { condition } = expectation
  const ban = banOf(condition, expectation.is === 'always')
  if (!ban) return false
  if (ban.isAboutConnections) return breaksWithoutPolicies(expectation, parted, deployed)
  const { steps, faults, traffic } = parted.check
  // A ban on a status is not excused if the Check has no steps, faults or traffic, because nothing then puts it to the test.
  if (condition.readsStatus && steps.length === 0 && !faults && !traffic) return false
  const weakenings = deployed.filter(({ mutation }) => !mutation.isBreaking)
  return !weakenings.some(({ mutation }) => mutation.edits.some((edit) => slipsThrough(edit, ban)))
}

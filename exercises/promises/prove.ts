/**
 * The tests of a promise, for `kubefold exercise test` and for the course.
 *
 * With one fault, a learner can usually try every case by hand, so allow two or add a step. For example, two replicas
 * and a PodDisruptionBudget survive any two drains, but not a drain that is followed by a crash. Such a repair belongs
 * in `obvious/`, and must also hold without faults. To keep the search to a few hundred runs, shorten `duration`,
 * lengthen `minInterval`, and give `durations` one entry. Select Pods by their labels, because a condition that reads
 * their names keeps the search from treating replicas as interchangeable.
 *
 * A guard rules out a wrong repair, such as a policy that blocks everyone. Its sentence must make sense by itself.
 * Where possible, it tests what the application does and not which fields it has, so that unforeseen repairs pass too.
 * - Against a wrong port, path or command, use an image that kubefold models, such as those of
 *   engine/images/tea-shop.ts. A stand-in passes every probe, and ignores its command.
 * - Against an image that has no startup time in the rules, guard the image.
 * - Against a removed or broken workload, use a guard such as `stable: answers('http://web/')`, with the Service in a
 *   `fixed` file.
 * - Against a script that restarts or deletes what works in each round, use a `stable` whose `for` is longer than a
 *   round. An `eventually` is satisfied by one good moment.
 * - Against a blocked drain or release, guard that it finishes.
 * - Against a claim or a ConfigMap that does not exist, add a kubefold.yaml with `cluster: {selfContained: true}`.
 */

import { deploySource } from '../../engine/check/checks/playback/deployed-source.ts'
import { retargetPlan } from '../../engine/check/checks/playback/play.ts'
import { stepsOfPlan } from '../../engine/check/checks/playback/record/plan-steps.ts'
import { sourceOptionsOf } from '../../engine/check/checks/playback/source.ts'
import { failsUnderFaults } from '../../engine/check/checks/run/failure.ts'
import { runOnce } from '../../engine/check/checks/run/run.ts'
import { runCheck } from '../../engine/check/checks/run-check.ts'
import { triedFaultsOf } from '../../engine/check/checks/search/tried-faults.ts'
import type { CheckSource } from '../../engine/check/model/runs/run-plan.ts'
import { bundledEnvironment } from '../../engine/library/check-controllers.ts'
import { parseYaml } from '../../engine/std/yaml.ts'
import { judgePromise } from './judge.ts'
import type { PromiseFolder } from './read.ts'
import { type PromiseTask, type PromiseVerdict, repairedSource, withCondition } from './task.ts'

export interface PromiseProof {
  readonly title: string
  readonly run: () => { readonly problems: readonly string[] }
}

const proof = (title: string, source: CheckSource, expected: readonly PromiseVerdict[]): PromiseProof => ({
  title,
  run() {
    const { verdict, reasons } = judgePromise(source)
    return { problems: expected.includes(verdict) ? [] : [`The verdict is "${verdict}".`, ...reasons] }
  },
})

function withoutFaults(source: CheckSource): CheckSource {
  const parsed = parseYaml(source.files[source.path]!)
  const check = (parsed.ok ? parsed.value : {}) as { readonly spec?: object }
  const text = JSON.stringify({ ...check, spec: { ...check.spec, faults: undefined, runs: 1 } })
  return { ...source, files: { ...source.files, [source.path]: text } }
}

/** Plays the counterexample of `start` on the repaired manifests, and says why they do not survive it. */
function replayProblems(start: CheckSource, repaired: CheckSource): readonly string[] {
  const host = { environment: bundledEnvironment() }
  const options = sourceOptionsOf(start, host)
  if ('findings' in options) return ['The Check cannot be read.']
  const found = runCheck({ ...options, stopsAtFirstViolation: true, skipsFixTrials: true }).counterexample?.plan
  if (!found) return ['The manifests have no counterexample.']
  const plan = retargetPlan(start, found, repaired, host)
  const deployed = deploySource(repaired, plan, host)
  if ('findings' in deployed) return ['The repaired manifests cannot be deployed.']
  const run = runOnce(deployed.check, deployed.initial, stepsOfPlan(plan))
  if (failsUnderFaults(run)) return ['The same faults break it. Move it to mistakes/.']
  return triedFaultsOf(run).length < plan.faults.length ? ['A fault of the counterexample finds no target.'] : []
}

const obviousRepairProofs = (start: CheckSource, repaired: CheckSource): readonly PromiseProof[] => [
  proof('nothing breaks the obvious repair without a fault', withoutFaults(repaired), ['inconclusive']),
  {
    title: 'the obvious repair survives the first counterexample',
    run: () => ({ problems: replayProblems(start, repaired) }),
  },
  proof('the search breaks the obvious repair', repaired, ['broken']),
]

export const promiseSolutionProofOf = (task: PromiseTask): PromiseProof =>
  proof('the solution keeps it in every case within the bound', repairedSource(task, task.solution), ['kept'])

export function promiseProofsOf({ task, mistakes, alternatives, obvious }: PromiseFolder): readonly PromiseProof[] {
  const { condition } = task
  const start = repairedSource(task, {})
  return [
    proof('nothing breaks without a fault', withoutFaults(start), ['inconclusive']),
    condition
      ? proof('the manifests break the first expectation', withCondition(start, condition, condition.answer), [
          'broken',
        ])
      : proof('the manifests break the promise', start, ['broken']),
    promiseSolutionProofOf(task),
    ...(obvious ? obviousRepairProofs(start, repairedSource(task, obvious)) : []),
    ...Object.entries(alternatives).map(([folder, repair]) =>
      proof(`${folder} keeps it`, repairedSource(task, repair), ['kept']),
    ),
    ...Object.entries(mistakes).map(([folder, repair]) =>
      proof(`${folder} does not keep it`, repairedSource(task, repair), ['broken', 'inconclusive']),
    ),
  ]
}

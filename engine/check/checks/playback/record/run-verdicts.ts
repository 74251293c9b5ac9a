/** Judges a single run by the rules of a whole search, so that the player shows no pass that `kubefold check` would deny. */

import type { World } from '../../../../cluster/world.ts'
import type { PropertyTrack, Sentence } from '../../../model/runs/recorded-run.ts'
import type { Expectation } from '../../file/check-file.ts'
import { watchRoutes } from '../../routes/watch-routes.ts'
import type { CheckRun, RunListener } from '../../run/check-run.ts'
import { installationBefore } from '../../run/run.ts'
import { emptySearchResult, recordRun } from '../../search/result.ts'
import { judgeSearch, type VerdictContext } from '../../verdicts/verdicts.ts'

/** A Check whose steps have their values, and the cluster from which it starts. */
export interface RunSetting extends Pick<VerdictContext, 'check' | 'initial' | 'locate' | 'manifests'> {
  /** See `CheckSource`. */
  readonly titles?: readonly Sentence[] | undefined
}

export type RunVerdict = Pick<PropertyTrack, 'verdict' | 'reason'>

export interface VerdictWatch extends RunListener {
  readonly judge: (run: CheckRun, broken: readonly Expectation[]) => readonly RunVerdict[]
}

/** The usual reason after a reader has switched a fault off. */
const neverTrue = (form: 'when' | 'sometimes'): Sentence => ({
  en: `the \`${form}\` condition was never true in this run`,
  'zh-cn': `\`${form}\` 条件在这次运行中从未成立`,
})

/** The checker's messages exist only in English. */
const quoted = (reason: string): Sentence => ({ en: reason, 'zh-cn': `检查器的说明（英文）：${reason}` })

export function watchVerdicts(setting: RunSetting, seed: number): VerdictWatch {
  const { check, initial, manifests } = setting
  const result = { ...emptySearchResult(check), runs: 1 }
  const routes = watchRoutes(check, initial.world, manifests)
  const match = (world: World): void => {
    for (const reference of result.unmatched)
      if (reference.matches({ ...initial, world })) result.unmatched.delete(reference)
  }
  for (const reference of installationBefore(check, initial)?.matched ?? []) result.unmatched.delete(reference)
  match(initial.world)
  if (initial.intendedWorld) match(initial.intendedWorld)
  routes.observe(initial.world)
  return {
    onFact(before, after) {
      const hasWrite = before.server.store.collections !== after.server.store.collections
      if (hasWrite) match(after)
      if (hasWrite || before.traffic?.graph !== after.traffic?.graph) routes.observe(after)
    },
    judge(run, alreadyBroken) {
      recordRun(result, seed, run)
      routes.finish(run.world)
      if (run.injected.length === 0) result.firstRun = run
      const [problem] = run.problems
      const { expectations } = judgeSearch({
        ...setting,
        check: { ...check, faults: undefined, alreadyBroken },
        result: { ...result, finalWorld: run.world, ...(problem && { incomplete: { seed, run, problem } }) },
        routes,
        isVerdictsOnly: true,
      })
      return expectations.map(({ verdict, reason }, index) => {
        const expectation = check.expect[index]!
        const isUnreached = verdict === 'not reached' && !result.reached.has(expectation) && result.unmatched.size === 0
        if (isUnreached && (expectation.is === 'when' || expectation.is === 'sometimes'))
          return { verdict, reason: neverTrue(expectation.is) }
        return { verdict, ...(reason && { reason: quoted(reason) }) }
      })
    },
  }
}

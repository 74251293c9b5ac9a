/** Finds the invariants that held in every run, although the first installation, which they do not judge, violated them. */
import { memoizeWithDependency } from '../../../../std/cache.ts'
import type { Millis } from '../../../../std/time.ts'
import { appliesThroughout, type CheckFile, type Expectation, START_POINTS } from '../../file/check-file.ts'
import type { InitialState } from '../../run/check-run.ts'
import { stateBeforeInstall } from '../../run/installation.ts'
import { runOnce } from '../../run/run.ts'
import { satisfiesExpectation } from '../../run/satisfaction.ts'
import { listsKind } from '../../run/seen-objects.ts'

type Invariant = Extract<Expectation, { readonly is: 'always' | 'never' | 'sometimes' }>

/** A rule on what the manifests say is the same at every moment, so it is not worth a replay. */
function isAboutOrder(expectation: Expectation): expectation is Invariant {
  if (!appliesThroughout(expectation)) return false
  const { condition, appliesFrom } = expectation
  if (appliesFrom !== START_POINTS.deployed || condition.trafficQueries.length > 0) return false
  const listsWork = listsKind(condition, 'Pod') || listsKind(condition, 'Job')
  return condition.readsStatus || (listsWork && (condition.readsCounts || condition.view !== 'api'))
}

/** One that the empty cluster violates, such as "a Pod is ready", is not meant for the installation. */
const violationTimes = memoizeWithDependency(
  (ready: InitialState, check: CheckFile): ReadonlyMap<Expectation, Millis> => {
    const empty = stateBeforeInstall(ready)
    const times = new Map<Expectation, Millis>()
    const pending = new Set(check.expect.filter(isAboutOrder).filter((one) => satisfiesExpectation(one, empty)))
    if (pending.size === 0) return times
    runOnce({ ...check, expect: [] }, empty, [], {
      onFact(world, next) {
        // Only the last state of each instant is judged.
        if (next.now === world.now) return
        const snapshot = { ...ready, world }
        for (const expectation of pending) {
          const { error, unmodelled } = expectation.condition.evaluate(snapshot)
          if (error || unmodelled || satisfiesExpectation(expectation, snapshot)) continue
          times.set(expectation, world.now - empty.world.now)
          pending.delete(expectation)
        }
      },
    })
    return times
  },
)

/** The time counts from the start of the installation. */
export const violationTimeInInstallation = (
  check: CheckFile,
  ready: InitialState,
  expectation: Expectation,
): Millis | undefined => ready.beforeInstall && violationTimes(ready, check).get(expectation)

/** Searches the home page's Check while the site is built, so that the page can show the search without loading the engine. */
import { IN_ORDER } from '#engine/check/model/executor.ts'
import { type CheckProgress, IDLE, stateAfter } from '../../features/search/state.ts'
import { runJob } from '../../features/search/worker/run-job.ts'

const TITLE = { en: 'Two web Pods are always ready', 'zh-cn': '始终有两个 web Pod 就绪' }

/** With this seed, the plan that fails first has five faults, so that there is something to shrink. */
const SEED = 1556

export function recordSearch(text: string): CheckProgress {
  let state = IDLE
  const source = { files: { 'check.yaml': text }, path: 'check.yaml', titles: [TITLE] }
  runJob(
    { source, seed: SEED },
    { host: {}, executor: IN_ORDER, report: (update) => (state = stateAfter(state, update)) },
  )
  const check = state.checks[0]!
  const { result } = check
  if (result?.outcome !== 'broken')
    throw new Error("The home page's Check must be broken. Change lessons/site/build/simulations/promise.yaml.")
  // The page stays small: the player computes a run from its plan.
  const playbacks = result.playbacks.map(({ plan, origin }) => ({ plan, origin }))
  return { ...check, result: { ...result, findings: [], details: [], assumptions: [], playbacks } }
}

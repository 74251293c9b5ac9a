/** The cluster to which a Check sends its generated objects. */
import { lazy } from '../../std/cache.ts'
import type { DeployedCluster } from '../deploy/cluster/deploy.ts'
import type { CheckOptions } from './check-options.ts'
import type { CheckFile, CommandStep } from './file/check-file.ts'
import type { LocateInCheck } from './file/locate.ts'
import type { GenerationContext } from './generate/generated-verdicts.ts'
import { initialStateOf } from './initial-state.ts'
import { failureKey } from './run/failure.ts'
import { runOnce } from './run/run.ts'

const withoutRefusal = ({ refusal: _, ...step }: CommandStep): CommandStep => ({ ...step, mayFail: true })

export function generationContextOf(
  check: CheckFile,
  deployed: DeployedCluster,
  { seed, environment }: CheckOptions,
  locate: LocateInCheck,
): GenerationContext {
  const initial = initialStateOf(deployed)
  const run = lazy(() => {
    // Only waits are kept, because the violation of another expectation would end the run early.
    const expect = check.steps.flatMap((step) => ('wait' in step ? step.wait : []))
    const steps = check.steps.map((step) => ('run' in step && step.refusal ? withoutRefusal(step) : step))
    return runOnce({ ...check, expect, steps }, initial, [])
  })
  return {
    deployed: initial.world,
    afterSteps: () => (failureKey(run()) || run().problems.length > 0 ? undefined : run().world),
    manifests: [...deployed.setup.knownObjects.manifests, ...deployed.unvalidated, ...(environment?.existing ?? [])],
    seed,
    locate,
  }
}

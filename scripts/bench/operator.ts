/** The benchmark goal of an Exploration: a run with a fault against the same steps without one, on the example operator. */
import { fileURLToPath } from 'node:url'
import type { Goal } from './goal.ts'

export const EXPLORATION = fileURLToPath(
  new URL('../../docs/examples/cache-operator/exploration.yaml', import.meta.url),
)

export const OPERATOR_GOAL: Goal = {
  name: 'operator',
  title: 'a run of an operator with a fault against one without',
  unit: 'x',
  better: 'lower',
  must: 2,
  stretch: 1.5,
  async measure({ rounds }, onProgress) {
    await import('../../engine/parts/index.ts')
    const { CLIENT_FAULT_KINDS } = await import('../../engine/search/faults/client-faults.ts')
    const { pointsOf, pointText } = await import('../../cli/explore/process/points.ts')
    const { prepareWorld } = await import('../../cli/explore/process/prepare.ts')
    const { readExploration } = await import('../../cli/explore/process/read.ts')
    const { referenceOf } = await import('../../cli/explore/process/reference.ts')
    const { runOnce } = await import('../../cli/explore/process/run.ts')
    const prepared = await prepareWorld(readExploration(EXPLORATION))
    const faultFree = await Promise.all([runOnce(prepared, {}), runOnce(prepared, {})])
    const reference = referenceOf(prepared.spec, faultFree)
    const { all } = pointsOf(faultFree, CLIENT_FAULT_KINDS)
    // The run without a fault also has the reference, so that it does not wait for late writes as those above do.
    const points = [undefined, ...CLIENT_FAULT_KINDS.map((kind) => all.find(({ fault }) => fault === kind)!)]
    const best = points.map(() => Number.POSITIVE_INFINITY)
    for (let round = 0; round < rounds; round++)
      for (const [index, point] of points.entries()) {
        const title = point ? pointText(point) : 'no fault'
        onProgress(title)
        const { problems, firedAt, seconds } = await runOnce(prepared, { point, reference })
        if (problems[0]) throw new Error(`${title}: ${problems[0].text}`)
        if (point && firedAt === undefined) throw new Error(`${title}: the fault never fired`)
        best[index] = Math.min(best[index]!, seconds)
      }
    const ratios = best.slice(1).map((seconds) => seconds / best[0]!)
    const list = CLIENT_FAULT_KINDS.map((kind, index) => `${kind} ${ratios[index]!.toFixed(2)}`).join(', ')
    return { value: Math.max(...ratios), details: `${best[0]!.toFixed(1)} s without a fault; ${list}` }
  },
}

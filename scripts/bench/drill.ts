/** The benchmark goal of drills: generating one against opening a lesson's cluster with the same nodes and add-ons. */
import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { bundled } from './engine.ts'
import type { Goal } from './goal.ts'

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url))

/** One drill of each level. The second has a kubeadm control plane. */
const CODES = ['16-xkcv', '14-vywc-0ttw', '15-pw71-ply3-15d9']

type Times = Readonly<Record<'processMs' | 'firstMs' | 'warmMs', number>>

export const DRILL_GOAL: Goal = {
  name: 'drill',
  title: 'a drill against a lesson’s cluster',
  unit: 'x',
  better: 'lower',
  must: 2,
  stretch: 1.5,
  async measure({ rounds }, onProgress) {
    const outfile = bundled(pathOf('../../tests/bench/drill.ts'))
    const open = (side: string, code: string): Times => {
      onProgress(`${side} ${code}`)
      return JSON.parse(execFileSync(process.execPath, [outfile, side, code], { encoding: 'utf8' })) as Times
    }
    const runs = CODES.map((code) => Array.from({ length: rounds }, () => [open('drill', code), open('lesson', code)]))
    const ratios = (time: keyof Times): readonly number[] =>
      runs.map((pairs) => {
        const best = (side: number): number => Math.min(...pairs.map((pair) => pair[side]![time]))
        return best(0) / best(1)
      })
    const list = (time: keyof Times): string =>
      ratios(time)
        .map((ratio) => ratio.toFixed(1))
        .join(', ')
    return {
      value: Math.max(...ratios('processMs')),
      details: `levels 1 to 3: ${list('processMs')}; without loading the code: ${list('firstMs')}; warm: ${list('warmMs')}`,
    }
  },
}

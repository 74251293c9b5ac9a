/** The benchmark goals of `kubefold risks`, on copies of a shop that has the shape of Online Boutique. */
import { type Command, compare, installedCommand, manifestFile } from './check.ts'
import type { Goal } from './goal.ts'

const kubefold = (command: 'check' | 'risks', copies: number): Command => ({
  name: `${command} on ${copies * 12} workloads`,
  argv: [process.execPath, installedCommand(), command, manifestFile(copies), '--jobs', '1'],
})

const ratio = { unit: 'x', better: 'lower' } as const

export const RISK_GOALS: readonly Goal[] = [
  {
    ...ratio,
    name: 'risks',
    title: 'risks against a plain check',
    must: 30,
    stretch: 15,
    measure: async ({ rounds }, onProgress) => compare(kubefold('risks', 1), kubefold('check', 1), rounds, onProgress),
  },
  {
    ...ratio,
    name: 'risks-growth',
    title: 'risks on ten times the workloads',
    must: 15,
    stretch: 10,
    measure: async ({ rounds }, onProgress) => compare(kubefold('risks', 10), kubefold('risks', 1), rounds, onProgress),
  },
]

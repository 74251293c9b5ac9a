/**
 * The benchmark goal of an Exploration's search: the fault points that it tries in a minute of real time, against an
 * earlier commit.
 *
 * It runs the example operator, or that of `--exploration FILE`, under a short `--time`. A point also counts if it was
 * tried only in a run that it shared with others, as most are.
 */
import { spawnSync } from 'node:child_process'
import type { ProcessReport } from '../../engine/library/process-types.ts'
import { installedCommand } from './check.ts'
import type { Goal } from './goal.ts'
import { EXPLORATION } from './operator.ts'

const TIME = '45s'

/** The time is that of the whole command, with its fault-free runs and whatever it takes beyond `--time`. */
function pointsPerMinute(command: string, file: string): { readonly rate: number; readonly text: string } {
  const began = performance.now()
  const argv = [command, 'explore', file, '--time', TIME, '--json']
  const { stdout, stderr } = spawnSync(process.execPath, argv, { encoding: 'utf8', maxBuffer: 2 ** 28 })
  const seconds = (performance.now() - began) / 1000
  if (stdout === '') throw new Error(`cannot explore ${file}: ${stderr}`)
  const { runs, points, failures, unconfirmed } = JSON.parse(stdout) as ProcessReport
  const attempted = points.filter(({ outcome }) => outcome !== 'not tried')
  const tried = attempted.filter(({ outcome }) => outcome !== 'never fired').length
  const shared = points.filter(({ onlyInSharedRun }) => onlyInSharedRun).length
  const caveat = attempted.length === points.length ? '; it ran out of points, so its rate is a lower bound' : ''
  const found = `${shared} only in shared runs, ${runs} runs, ${failures.length} failed, ${unconfirmed.length} unconfirmed${caveat}`
  return { rate: (60 * tried) / seconds, text: `${tried} of ${points.length} in ${seconds.toFixed(0)} s (${found})` }
}

export const FAULT_POINTS_GOAL: Goal = {
  name: 'fault-points',
  title: 'fault points a minute against --before',
  unit: 'x',
  better: 'higher',
  must: 2,
  stretch: 3,
  async measure({ before, exploration = EXPLORATION }, onProgress) {
    if (!before) return { value: undefined, details: 'not measured: give --before DIR' }
    onProgress('before')
    const earlier = pointsPerMinute(installedCommand(before), exploration)
    onProgress('now')
    const now = pointsPerMinute(installedCommand(), exploration)
    const details = `before ${earlier.text}, now ${now.text}; real time, one round`
    return earlier.rate > 0 ? { value: now.rate / earlier.rate, details } : { value: undefined, details }
  },
}

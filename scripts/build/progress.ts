/** Shows what the build is doing. It writes to stderr, because programs parse the stdout of `npm pack`. */
import { startProgress } from '../../cli/process/progress.ts'
import type { Target } from './targets.js'

/** Targets are built at the same time, and share one line. */
const line = startProgress()
const running = new Map<Target, number>()

const secondsSince = (start: number): number => Math.round((Date.now() - start) / 1000)

/** The elapsed time and the targets that are being built. It is empty if there are none. */
export function buildStatus(): string {
  if (running.size === 0) return ''
  const parts = [...running].map(([{ name, phase }]) => (phase ? `${name} (${phase()})` : name))
  return `${secondsSince(Math.min(...running.values()))} s: ${parts.join(', ')}`
}

/** A terminal cannot clear a line that has wrapped. */
const statusText = (): string => `  ${buildStatus()}`.slice(0, process.stderr.columns || undefined)

function log(text: string): void {
  line.end()
  console.error(text)
}

export const withProgress = (target: Target): Target => ({
  ...target,
  async build() {
    const start = Date.now()
    log(`Building ${target.name}...`)
    running.set(target, start)
    const timer = setInterval(() => line.update(statusText), 1000)
    try {
      await target.build()
    } finally {
      clearInterval(timer)
      running.delete(target)
      line.end()
    }
    log(`Built ${target.name} in ${secondsSince(start)} s`)
  },
})

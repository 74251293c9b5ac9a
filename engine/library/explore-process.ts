/** `exploreProcess` needs processes and sockets, so the entry point of the built library replaces this declaration. */
import type { ExploreProcess } from './process-types.ts'

/**
 * Searches for faults that break a controller which is a real process, such as an operator written in Go. The first argument is an
 * Exploration, which says how to start the process and what to do with it. Give its path, or its contents as an object. See
 * docs/operators.md.
 * @example
 * const report = await exploreProcess('exploration.yaml', { time: '10m' })
 * expect(report.ok, report.text).toBe(true)
 */
export const exploreProcess: ExploreProcess = () =>
  Promise.reject(new Error('exploreProcess: starting a process needs the kubefold package, in Node.js.'))

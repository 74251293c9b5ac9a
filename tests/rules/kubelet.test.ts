/** Rules of the kubelet. */
import { expect, test } from 'vitest'
import { clusterWith, pod } from './fixtures.ts'

const oneNode = () => clusterWith({ nodes: 1 })

const statusOf = (cluster, name = 'p') => cluster.get('pod', name).status.containerStatuses?.[0]

/** Kills the container, and returns the seconds until it runs again. */
function secondsToRestart(cluster) {
  const [{ restartCount }, start] = [statusOf(cluster), cluster.now()]
  cluster.crashContainer('p')
  cluster.waitFor(() => statusOf(cluster).restartCount > restartCount && statusOf(cluster).state.running)
  return (cluster.now() - start) / 1000
}

test.each([
  ['continues after a run of less than ten minutes', '590s', 20, 40],
  ['starts over after a run of more than ten minutes', '610s', 0, 5],
])('the restart back-off %s', (_rule, runTime, atLeast, below) => {
  const cluster = oneNode()
  cluster.apply(pod('p'))
  cluster.advance('10s')
  expect(secondsToRestart(cluster)).toBeLessThan(5)
  expect(secondsToRestart(cluster)).toBeGreaterThanOrEqual(10)
  cluster.advance(runTime)
  const delay = secondsToRestart(cluster)
  expect(delay).toBeGreaterThanOrEqual(atLeast)
  expect(delay).toBeLessThan(below)
  // The next delay is twice the last, or the initial ten seconds.
  expect(secondsToRestart(cluster) >= 40).toBe(atLeast > 0)
})

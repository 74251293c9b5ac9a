import { expect, test } from 'vitest'
import { cluster } from '../../index.ts'

test.each(['…', '...'])('why gives the full name of a Pod that was shortened with %s', (ellipsis) => {
  const { run, advance, list } = cluster({ nodes: 1 })
  run('kubectl create deployment web --image=nginx --replicas=2')
  advance('20s')
  const { name } = list('pods', { namespace: 'default' })[1].metadata
  const short = `web${ellipsis}${name.slice(-5)}`
  expect(run(`kubectl logs ${short}`).code).toBe(1)
  const { out } = run('why')
  expect(out).toContain('shortened name')
  expect(out).toContain(name)
  expect(run(`why pod ${short} 2>&1`).out).toContain(name)
})

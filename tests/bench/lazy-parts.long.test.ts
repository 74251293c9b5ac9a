import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'

// The benchmark imports no lazy part, so it throws if a Pod's start needs one. The first lesson would have to download it.
test('a cluster starts web servers without its lazy parts', () => {
  const output = execFileSync(process.execPath, [join(import.meta.dirname, 'small-cluster.ts'), '3', '4'], {
    encoding: 'utf8',
  })
  expect(JSON.parse(output)).toMatchObject({ nodes: 3, pods: 4 })
})

const HEAL_LOST_RESPONSE = `
import { onFault } from '../../engine/cluster/faults/faults.ts'
import { newCluster, nodes } from '../../engine/cluster/presets/cluster.ts'
import { emptySorted } from '../../engine/std/sorted.ts'
const world = newCluster({ machines: nodes(1) })
onFault({ ...world, faults: { ...world.faults, lostResponses: emptySorted() } }, { type: 'faults/healed' })
console.log('healed')`

test('the faults of a run with a lost response heal without a lazy part', () => {
  const options = { cwd: import.meta.dirname, encoding: 'utf8' } as const
  expect(execFileSync(process.execPath, ['--input-type=module', '--eval', HEAL_LOST_RESPONSE], options)).toBe(
    'healed\n',
  )
})

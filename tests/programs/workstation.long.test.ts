/** Messages of the workstation's bash and kubectl. */
import { expect, test } from 'vitest'
import { cluster } from '../../engine/index.ts'

test.each([
  ['true & sleep 1', '[1]+  Done                    true\n'],
  ['false & sleep 1', '[1]+  Exit 1                  false\n'],
  ['kubectl taint node node-1 color=blue:NoSchedule --overwrite', 'node/node-1 modified\n'],
])('`%s` prints %j', (line, message) => {
  expect(cluster().run(line).out).toContain(message)
})

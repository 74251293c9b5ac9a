import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'

test('Ctrl-C during the last synchronous use of a temporary folder ends the process', () => {
  const script = `
    import { withTemporaryFolder } from '${new URL('./temporary.ts', import.meta.url)}'
    await withTemporaryFolder(async () => process.kill(process.pid, 'SIGINT'))
    console.log('Passed.')`
  const { signal, stdout } = spawnSync(process.execPath, ['--input-type=module', '--eval', script], {
    encoding: 'utf8',
  })
  expect([signal, stdout]).toEqual(['SIGINT', ''])
})

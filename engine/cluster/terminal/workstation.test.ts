import { expect, test } from 'vitest'
import { cluster } from '../../index.ts'

const { run } = cluster({ nodes: 1 })

test.each(['od', '/usr/bin/od', 'split', 'df', 'ps'])('%s is reported as not modelled', (name) => {
  expect(run(name)).toMatchObject({
    err: expect.stringContaining(`${name}: kubefold does not model this program\n`),
    code: 127,
  })
})

test.each(['odd', 'minikube'])('%s, which a workstation lacks, is not found', (name) => {
  expect(run(name).err).toContain(`${name}: command not found\n`)
})

test('reboot names the command for a node', () => {
  expect(run('reboot').err).toContain('ssh NODE')
})

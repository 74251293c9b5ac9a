/** A name that every JavaScript object inherits must behave like an ordinary word of the same shape. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { cluster, hashWorld, loadWorld, saveWorld } from '../../engine/index.ts'

const COMMANDS = readFileSync(new URL('user-keys.sh', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'))

function transcript(word: string): readonly string[] {
  const simulated = cluster({ nodes: 2 })
  const outputs = COMMANDS.map((command) => {
    const { out, err, code } = simulated.run(command.replaceAll('WORD', word))
    return `$ ${command}\n${out}${err}[exit ${code}]`.replaceAll(new RegExp(word, 'gi'), 'WORD')
  })
  expect(hashWorld(loadWorld(saveWorld(simulated.world())))).toBe(hashWorld(simulated.world()))
  return outputs
}

test.each([
  ['constructor', 'constructer'],
  ['toString', 'toStrung'],
  ['__proto__', '__prota__'],
])('%s gives the same output as %s', { timeout: 180_000 }, (inherited, ordinary) => {
  expect(transcript(inherited)).toEqual(transcript(ordinary))
  expect({}).not.toHaveProperty('polluted')
})

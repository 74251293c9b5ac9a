/** Node prints the source line of an uncaught error. In the built library, that line must be one readable statement. */
import { spawnSync } from 'node:child_process'
import { pathToFileURL } from 'node:url'
import { beforeAll, expect, test } from 'vitest'
import { library, updateCommand } from './bundle.js'
import { fromRoot, update } from './targets.js'

beforeAll(async () => {
  await updateCommand()
  await update(library)
}, 120_000)

const TWO_SERVERS = `
  const { url } = await cluster().listen()
  await cluster().listen({ port: Number(new URL(url).port) })`

const FROM_BUNDLE = /^\s+(const|let) copy\d* = new Error\(error\d*\.message\);$/

test.each([
  ['a wrong argument', "cluster({ nodes: 'three' })", /^\s+throw new Error\(message\d*\);$/],
  ['a port that is in use', TWO_SERVERS, FROM_BUNDLE],
  ['a wrong fault for a client', "(await cluster().listen()).injectFault({ fault: 'Nothing' })", FROM_BUNDLE],
])('the uncaught error for %s shows only the statement that throws', (_name, statements, line) => {
  const program = `import { cluster } from '${pathToFileURL(fromRoot(library.output))}'\n${statements}`
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' })
  const [_place, sourceLine] = stderr.trimStart().split('\n')
  expect(status).toBe(1)
  expect(sourceLine).toMatch(line)
})

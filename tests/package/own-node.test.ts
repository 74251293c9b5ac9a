/** The build runs on the clone's own Node, also after an installation with npm 10, which leaves no link to it. */
import { chmodSync, cpSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { PROJECT, ROOT, run, write } from './consumer.ts'

afterAll(() => rmSync(PROJECT, { recursive: true, force: true }))

test('the build restores the missing link', () => {
  write('package.json', JSON.stringify({ type: 'module', devDependencies: { 'own-node': '1.0.0' } }))
  write(
    'node_modules/own-node/package.json',
    JSON.stringify({ name: 'own-node', version: '1.0.0', bin: { node: 'node' } }),
  )
  write('node_modules/own-node/node', '#!/bin/sh\necho "own Node: $*"\n')
  chmodSync(join(PROJECT, 'node_modules/own-node/node'), 0o755)
  for (const path of ['scripts/build/from-any-node.js', 'scripts/build/targets.js'])
    cpSync(join(ROOT, path), join(PROJECT, path))
  write('build.js', "import { buildOrExit } from './scripts/build/from-any-node.js'\nbuildOrExit(['command'])\n")
  expect(run('node', ['build.js'])).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('own Node: scripts/build/main.ts command'),
  })
})

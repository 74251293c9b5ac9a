import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { loadSources } from '../../engine/check/load/discovery/discover.ts'
import { configMap, titlesOf } from '../../engine/check/load/discovery/fixtures.ts'
import { UsageError } from '../arguments/command.ts'
import { diskFiles } from './files.ts'

test('symbolic links neither repeat a file nor lead in a circle', () => {
  const root = mkdtempSync(join(tmpdir(), 'kubefold-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  mkdirSync(join(root, 'real'))
  writeFileSync(join(root, 'real', 'a.yaml'), configMap('a'))
  symlinkSync(join(root, 'real'), join(root, 'alias'), 'junction')
  symlinkSync(root, join(root, 'real', 'up'), 'junction')
  symlinkSync(join(root, 'self.yaml'), join(root, 'self.yaml'), 'junction')
  const { applications } = loadSources(diskFiles, { paths: [root] })
  expect(applications.map(titlesOf)).toEqual([['ConfigMap/a']])
  expect(applications[0]!.manifests[0]!.place.file).toMatch(/\/real\/a\.yaml$/)
})

test('a path that does not exist is a usage error', () => {
  expect(() => loadSources(diskFiles, { paths: ['no/such/folder'] })).toThrow(UsageError)
})

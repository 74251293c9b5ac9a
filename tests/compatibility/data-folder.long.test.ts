/** The data file of `kubefold serve --data` keeps opening. The fixture of format 1 has a torn last line. Private keys were removed. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, onTestFinished, test } from 'vitest'
import { readDataFile } from '../../cli/serve/data-file.ts'
import { clusterFrom } from '../../engine/index.ts'

test.each([
  [1, expect.stringContaining('BEGIN PRIVATE KEY')],
  [2, 'removed'],
])('a data file of format %i opens with a signing key, and its cluster runs on', (format, signingKey) => {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-data-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const path = join(folder, 'cluster.data')
  writeFileSync(path, gunzipSync(readFileSync(new URL(`./testdata/data-${format}.gz`, import.meta.url))))
  const { settings, world } = readDataFile(path)
  expect(settings).toMatchObject({
    port: 37977,
    signingKey,
    flags: { nodes: '2', seed: '1' },
    tokens: [['sesame', { name: 'jane' }]],
    certificates: { authority: { cert: expect.stringContaining('BEGIN CERTIFICATE') } },
  })
  const { get, run, advance } = clusterFrom(world)
  expect([get('configmap', 'settings')?.data, get('configmap', 'last')?.kind]).toEqual([{ mode: 'fast' }, 'ConfigMap'])
  run('kubectl scale deployment shop --replicas=5')
  advance('1m')
  expect(get('deployment', 'shop')?.status.readyReplicas).toBe(5)
})

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { clusterFrom } from '../../engine/index.ts'
import { parseFlags } from '../arguments/command.ts'
import { CLUSTER_FLAGS, initialWorld } from './initial-world.ts'

const start = async (...argv: string[]) => clusterFrom(await initialWorld(parseFlags({ flags: CLUSTER_FLAGS }, argv)))

function configWith(existing: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-serve-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'existing.yaml'), existing)
  writeFileSync(join(folder, 'kubefold.yaml'), 'cluster: {nodes: [{count: 2, cpu: 16}], existing: [existing.yaml]}')
  return `--config=${join(folder, 'kubefold.yaml')}`
}

const POD =
  '{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: shop}, spec: {containers: [{name: c, image: example.com/web}]}}'

test('a Config gives the nodes and the existing objects, and --nodes overrides its nodes', async () => {
  const described = await start(configWith(POD))
  described.advance('30s')
  expect(described.list('nodes').map(({ status }) => status.capacity?.cpu)).toEqual(['16', '16'])
  expect(described.get('pod', 'web', 'shop')?.status.phase).toBe('Running')
  expect((await start(configWith(POD), '--nodes=0')).list('nodes')).toEqual([])
})

test('an existing object that cannot be created is an error with its place', async () => {
  await expect(start(configWith('{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}}'))).rejects.toThrow(
    /existing\.yaml.*has no CustomResourceDefinition/s,
  )
})

test.each([
  ['--api-only --nodes=2', '--api-only cannot be combined with --nodes'],
  ['--no-scheduler --preset=control-plane', '--no-scheduler cannot be combined with --preset control-plane'],
  ['--controllers=*,-deploymnet', 'Did you mean "deployment"?'],
  ['--nodes=5001', 'from 0 to 5000'],
  ['--unknown-images=run', 'must be "stand-in" or "fail"'],
])('%s is rejected', (flags, message) => expect(start(...flags.split(' '))).rejects.toThrow(message))

test('with a Config, the preset laptop still runs every plausible image', async () => {
  const config = configWith('')
  writeFileSync(config.replace('--config=', ''), 'images: [{match: acme/db, pull: fails}]')
  const { run } = await start('--preset=laptop', config)
  const { out } = run('kubectl run web --image=myapp; kubectl run db --image=acme/db; sleep 15; kubectl get pods')
  expect(out).toMatch(/db +0\/1.*\nweb +1\/1/)
})

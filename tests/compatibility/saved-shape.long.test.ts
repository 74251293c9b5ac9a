/**
 * The keys of a saved world are part of its format. If this test fails, raise the version in engine/cluster/save.ts, add
 * a migration and a fixture, and record the keys of the new version by running the test with UPDATE=1.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { clusterFrom, saveWorld } from '../../engine/index.ts'

const COMMANDS = [
  'kubectl create deployment web --image=nginx:1.27 --replicas=2',
  'kubectl expose deployment web --port=80',
  'kubectl create job once --image=busybox:1.36 -- echo hello',
  'kubectl run cache --image=redis:7',
  // Its timer is always on the agenda, whereas the other processes have one only at some moments.
  'kubectl run sleeper --image=busybox:1.36 -- sleep 3600',
  'kubectl get pods --watch &',
]

function savedWorld(preset: string): { format: string; nodes: object[] } {
  const { run, advance, crashNode, world } = clusterFrom(presetWorld(preset, 1)!)
  for (const command of COMMANDS) run(command)
  advance('30s')
  crashNode('node-2')
  run('kubectl rollout restart deployment web')
  advance('2s')
  return JSON.parse(saveWorld(world()))
}

test('the keys of saved worlds change only together with the format version', () => {
  const worlds = ['three-nodes', 'cloud', 'three-control-planes'].map(savedWorld)
  const all = worlds.flatMap(({ nodes }) => nodes.flatMap((node) => Object.keys(node)))
  const keys = [...new Set(all)].filter((key) => /^[a-z][A-Za-z]*$/.test(key)).sort()
  const file = new URL(`./testdata/world-${worlds[0]!.format.split(' ').at(-1)}-keys.txt`, import.meta.url)
  if (process.env.UPDATE && !existsSync(file)) writeFileSync(file, `${keys.join('\n')}\n`)
  expect(keys).toEqual(readFileSync(file, 'utf8').trim().split('\n'))
})

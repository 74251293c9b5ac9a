/** From two revisions to the causes and the text of `rollout-stuck`. `rules/upgrade/stuck-rollouts.test.ts` has more near misses. */
import { test } from 'vitest'
import { expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import { claim, configMap, deployment, mountingClaim, named, quota, secret } from '../../rules/fixtures.ts'

const table = (name) => ({ rules: ['rollout-stuck'], wording: `wording/rollout-stuck-${name}.txt` })
const change = (before, objects, more?) => ({ before, objects, ...more })

const VERSION_2 = { image: 'example.com/web:2' }

test('a rollout that waits for a volume is only a warning if the Pods may share a node', () => {
  const { main, podSpec } = mountingClaim()
  const user = (more?, spec?) => deployment({ main: { ...main, ...more }, podSpec: { ...podSpec, ...spec } })
  const onePod = claim('data', { accessModes: ['ReadWriteOncePod'] })
  const twoNodes = { config: { cluster: { nodes: [{ count: 2 }] } } }
  const recreated = { ...user(VERSION_2), spec: { ...user(VERSION_2).spec, strategy: { type: 'Recreate' } } }
  const AT_VOLUME = 'exclusive-volume at name: data'
  return expectFindings(table('volumes'), [
    ['inferred nodes', change([user(), claim()], [user(VERSION_2), claim()]), `warning ${AT_VOLUME}`],
    ['described nodes', change([user(), claim()], [user(VERSION_2), claim()], twoNodes), `error ${AT_VOLUME}`],
    ['ReadWriteOncePod', change([user(), onePod], [user(VERSION_2), onePod]), `error ${AT_VOLUME}`],
    ['a renamed workload', change([user(), claim()], [named('next', user()), claim()]), `warning ${AT_VOLUME}`],
    ['the strategy Recreate', change([user(), claim()], [recreated, claim()])],
  ])
})

test('new Pods can lack what a first installation gives them', () => {
  const reader = (more?) => deployment({ main: { envFrom: [{ secretRef: { name: 'login' } }], ...more } })
  const writer = (main?) =>
    deployment({ main, podSpec: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] } })
  const owner = (name) => ({ apiVersion: 'example.com/v1', kind: 'Store', metadata: { name } })
  const full = quota({ pods: '1' })
  const missingKey = { env: [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'settings', key: 'gone' } } }] }
  const lacking = (more?) => deployment({ main: { ...missingKey, ...more } })
  return expectFindings(table('objects'), [
    [
      'a deleted claim that the old Pod holds',
      change([writer(), claim()], [writer(VERSION_2), owner('data')], { tool: 'Helm' }),
      'error deleted-reference at claimName: data',
    ],
    [
      'a deleted Secret, which missing-object reports',
      change([reader(), secret()], [reader(VERSION_2)], { tool: 'Helm' }),
    ],
    [
      'a Secret that an operator takes over',
      change([reader(), secret()], [reader(VERSION_2), owner('login')], { tool: 'Helm' }),
    ],
    ['a Secret that kubectl leaves', change([reader(), secret()], [reader(VERSION_2)])],
    [
      'a quota that the workload left running fills',
      change([deployment(), full], [deployment({ name: 'next' }), full]),
      'error quota-exceeded at pods: "1"',
    ],
    [
      'a full quota, behind a missing key that the change leaves alone',
      change([lacking(), configMap(), full], [lacking(VERSION_2), configMap(), full]),
      'error quota-exceeded at pods: "1"',
    ],
    [
      'the same, if the change edits that ConfigMap',
      change([lacking(), configMap(), full], [lacking(VERSION_2), configMap({ level: 'a' }), full]),
    ],
  ])
})

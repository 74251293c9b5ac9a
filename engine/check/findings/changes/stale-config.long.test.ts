/** From two revisions to the severity and the text of `stale-config`. The tests in `rules/effects/` have more near misses. */
import { test } from 'vitest'
import { documentsText, expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import { configMap, deployment, mounting, pod } from '../../rules/fixtures.ts'

const main = { envFrom: [{ configMapRef: { name: 'settings' } }] }
const READER = deployment({ main })

const edit = (...workloads) => ({
  before: [configMap({ level: 'a', mode: 'a' }), ...workloads],
  objects: [configMap({ level: 'b', mode: 'b' }), ...workloads],
})

const generator = (level, disableNameSuffixHash) =>
  documentsText([
    {
      resources: ['all.yaml'],
      configMapGenerator: [{ name: 'settings', literals: [`level=${level}`], options: { disableNameSuffixHash } }],
    },
  ])

const generated = (disableNameSuffixHash) => ({
  before: [READER],
  objects: [READER],
  files: {
    'old/app/kustomization.yaml': generator('a', disableNameSuffixHash),
    'new/app/kustomization.yaml': generator('b', disableNameSuffixHash),
  },
})

test('the fix for stale configuration depends on what can restart the Pods', () =>
  expectFindings({ rules: ['stale-config'], wording: 'wording/stale-config.txt', common: { flags: ['--static'] } }, [
    ['a chart', { ...edit(READER), tool: 'Helm' }, 'warning never-updated at level: b'],
    ['a HelmRelease', { ...edit(READER), tool: 'Helm', elsewhere: [] }, 'warning never-updated at level: b'],
    ['a bare Pod', edit(pod(main)), 'warning never-updated at level: b'],
    ['a paused Deployment', edit(deployment({ main, paused: true })), 'note never-updated at level: b'],
    [
      'a mounted file',
      edit(deployment(mounting({ configMap: { name: 'settings' } }))),
      'note may-not-reload at level: b',
    ],
    ['a generator without a name suffix', generated(true), 'warning never-updated at name: settings'],
    ['a generator with a name suffix', generated(false)],
  ]))

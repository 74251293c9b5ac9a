/** From two revisions to the causes and the text of `change-not-checked`. */
import { test } from 'vitest'
import { expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import { configMap, service } from '../../rules/fixtures.ts'

const kustomized = (oldResources, newResources) => ({
  before: [configMap({ level: 'a' })],
  objects: [configMap({ level: 'b' })],
  files: {
    'old/app/kustomization.yaml': `resources: [${oldResources}]`,
    'new/app/kustomization.yaml': `resources: [${newResources}]`,
  },
})
const BROKEN = 'all.yaml, missing.yaml'
const remote = (version) => `all.yaml, "github.com/example/shop/deploy?ref=${version}"`
const INVALID = service({ port: 0 })

test('a change that cannot be judged names the revision at fault and a way out', () =>
  expectFindings(
    { rules: ['change-not-checked'], wording: 'wording/change-not-checked.txt', common: { flags: ['--static'] } },
    [
      ['both revisions build', kustomized('all.yaml', 'all.yaml')],
      ['the change breaks the build, which is an error of its own', kustomized('all.yaml', BROKEN)],
      ['neither builds', kustomized(BROKEN, BROKEN), `warning not-rendered at resources: [${BROKEN}]`],
      ['the change repairs the build', kustomized(BROKEN, 'all.yaml'), 'note base-repaired at apiVersion: v1'],
      [
        'a remote base was not fetched',
        kustomized(remote('v1'), remote('v2')),
        `warning not-rendered at resources: [${remote('v2')}]`,
      ],
      [
        'a removed application did not build',
        {
          ...kustomized('all.yaml', 'all.yaml'),
          files: { 'old/gone/kustomization.yaml': 'resources: [missing.yaml]' },
        },
        'warning not-rendered at resources: [missing.yaml]',
      ],
      [
        'the change repairs an object',
        { before: [INVALID], objects: [service()] },
        'note rejected-in-base at name: web',
      ],
      [
        'Helm stops at an object that was always invalid',
        { tool: 'Helm', before: [INVALID], objects: [INVALID, configMap()] },
        'note broken-in-base at name: web',
      ],
    ],
  ))

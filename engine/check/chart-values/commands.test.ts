import { expect, test } from 'vitest'
import { DEPLOYER_VALUES } from '../findings/values/search-text.ts'
import { setting, webRepository } from '../load/charts/fixtures.ts'
import { configMap, load } from '../load/discovery/fixtures.ts'
import { manifest } from '../load/fixtures.ts'
import { withCommands } from './commands.ts'

function commandsFor(options, path = 'web', needsSearch = false) {
  const [application] = load(webRepository('', `${configMap('a')}# "a.io/v1"`), options).applications
  const context = {
    application,
    release: { ...application.release, path },
    options,
    needsSearch,
    secrets: { mask: (text) => text },
  }
  return withCommands(context, setting({ a: 'b c' }), {}).trigger.commands
}

test.each([
  [{}, 'web web', 'web'],
  [{ release: 'shop', namespace: 'prod' }, 'shop web --namespace prod', 'web --release shop --namespace prod'],
  [
    { apiVersions: ['a.io/v1', 'b.io/v1'] },
    'web web --api-versions a.io/v1',
    'web --api-versions a.io/v1 --api-versions b.io/v1',
  ],
  [{ values: ['web/values.yaml'] }, 'web web --values web/values.yaml', 'web --values web/values.yaml'],
  [{ set: ['-x=1'], otherFlags: ['--static'] }, 'web web --set=-x=1', 'web --static --set=-x=1'],
])('the commands repeat the options %j', (options, helm, kubefold) => {
  expect(commandsFor(options)).toEqual({
    helm: `helm template ${helm} --set 'a=b c'`,
    kubefold: `kubefold check ${kubefold} --set 'a=b c'`,
  })
})

test('a path does not look like a flag', () => {
  expect(commandsFor({}, '-web').helm).toContain('./-web')
})

test('a finding that takes two renders is reproduced by the search', () => {
  expect(commandsFor({}, 'web', true).kubefold).toBe('kubefold check web --search-values')
})

test("the commands for a deployer's release have its settings in place of the user's flags", () => {
  const [application] = load(webRepository('', configMap('a'))).applications
  const helmOptions = { values: [], set: [], kubeVersion: '1.33.0', skipsSchemaValidation: true }
  const context = {
    application: { ...application, deployedBy: manifest('HelmRelease') },
    release: { ...application.release, name: '-invalid', namespace: 'shop', helmOptions },
    options: { release: 'other', values: ['other.yaml'] },
  }
  const { helm, kubefold } = withCommands(context, setting({}), {}).trigger.commands
  expect(helm).toBe(
    `helm template release-name web --namespace shop --kube-version 1.33.0 --skip-schema-validation --values ${DEPLOYER_VALUES}`,
  )
  expect(kubefold).toBe(`kubefold check web --release release-name --namespace shop --values ${DEPLOYER_VALUES}`)
})

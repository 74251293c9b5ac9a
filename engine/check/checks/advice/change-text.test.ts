import { expect, test } from 'vitest'
import { manifestsOf, workload } from '../../fixes/remedies/fixtures.ts'
import { secretsOf } from '../../load/secrets/secrets.ts'
import { setField } from '../../model/applications/remedy.ts'
import { changesSentence } from './change-text.ts'

test('a secret is masked before it is quoted', () => {
  const password = 'correct`horse"battery'
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'db' }, stringData: { password } }
  const manifests = manifestsOf([workload({}), secret])
  const change = setField(manifests[0], ['spec', 'template', 'spec', 'containers', 0, 'args'], ['login', password])
  expect(changesSentence([change], secretsOf({ manifests })).en).toContain('`args: [login, "***"]`')
})

test.each([
  [{}, ['readinessProbe'], { tcpSocket: { port: 80 } }, true],
  [{ readinessProbe: { httpGet: { port: 80 } } }, ['readinessProbe', 'httpGet', 'path'], '/ready', false],
  [{ readinessProbe: { periodSeconds: 1 } }, ['readinessProbe', 'periodSeconds'], 5, false],
  [{ lifecycle: { preStop: { sleep: { seconds: 1 } } } }, ['lifecycle', 'preStop', 'sleep', 'seconds'], 5, true],
])('in the container %j, setting %j to %j has the purpose of its setting: %s', (container, path, value, hasPurpose) => {
  const manifests = manifestsOf([workload({ pod: { containers: [{ name: 'web', image: 'web', ...container }] } })])
  const change = setField(manifests[0], ['spec', 'template', 'spec', 'containers', 0, ...path], value)
  expect(changesSentence([change], secretsOf({ manifests })).en.includes('so that')).toBe(hasPurpose)
})

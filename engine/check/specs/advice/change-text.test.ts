import { expect, test } from 'vitest'
import { manifestsOf, workload } from '../../fixes/remedies/fixtures.ts'
import { secretsOf } from '../../load/secrets/secrets.ts'
import { setField } from '../../model/remedy.ts'
import { changesSentence } from './change-text.ts'

test('a secret is masked before it is quoted', () => {
  const password = 'correct`horse"battery'
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'db' }, stringData: { password } }
  const manifests = manifestsOf([workload({}), secret])
  const change = setField(manifests[0], ['spec', 'template', 'spec', 'containers', 0, 'args'], ['login', password])
  expect(changesSentence([change], secretsOf({ manifests })).en).toContain('`args: [login, "***"]`')
})

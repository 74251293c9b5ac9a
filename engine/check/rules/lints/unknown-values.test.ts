/** The lints do not judge a value that kubefold made up, or one in a manifest that the API server rejects. */
import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { documentsOf, fluxCluster, fluxKustomization, manifests } from '../../../../tests/helpers/rule-cases.ts'
import { allFindings } from '../../report/results/findings.ts'
import { annotated, binding, configMap, ingress, mounting, pod, role } from '../fixtures.ts'

const rulesOf = async ({ files, args }) => allFindings(await checkFiles(files, ...args)).map(({ rule }) => rule)

const SUBSTITUTED = fluxKustomization('web', {
  targetNamespace: 'default',
  postBuild: { substituteFrom: [{ kind: 'Secret', name: 'settings' }] },
})
const VOLUME = mounting({ configMap: { name: 'settings' } })
const deployed = (...objects) => fluxCluster({ 'apps/web/app.yaml': documentsOf(...objects) }, SUBSTITUTED)

test.each([
  [
    'invalid-ingress-annotation',
    (value) => [annotated({ 'nginx.ingress.kubernetes.io/whitelist-source-range': value }, ingress())],
  ],
  [
    'missing-middleware',
    (value) => [annotated({ 'traefik.ingress.kubernetes.io/router.middlewares': value }, ingress())],
  ],
  [
    'missing-mounted-file',
    (value) => [
      pod({ ...VOLUME.main, args: [`--config=/data/${value}.yaml`] }, VOLUME.podSpec),
      configMap({ 'a.yaml': '' }),
    ],
  ],
  ['tls-host-mismatch', (value) => [ingress({ host: 'shop.example', tls: [{ hosts: [value] }] })]],
])('%s judges a written value, and not the dummy value for a variable', async (rule, objectsWith) => {
  expect(await rulesOf(deployed(...objectsWith('office')))).toContain(rule)
  expect(await rulesOf(deployed(...objectsWith(`\${OFFICE}`)))).not.toContain(rule)
})

test.each([[null], [{ apiGroups: [''], resources: ['nodes'] }], [{ apiGroups: [''], resources: [3], verbs: ['get'] }]])(
  'no lint fails on a binding to a Role with the rule %j',
  async (rule) => {
    const rules = await rulesOf(manifests(role([rule]), binding()))
    expect(rules).toContain('invalid-manifest')
    expect(rules).not.toContain('lint-failed')
  },
)

import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { readConfig } from '../../config/read.ts'
import { gitOpsReleases } from '../../knowledge/gitops-schemas.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { KNOWN_GITOPS_TOOLS } from '../../model/versions/gitops-version.ts'
import { checkSources } from '../../run.ts'

function reported(fluxVersion, type, fields) {
  const [version, kind] = type.split(' ')
  const url = `${kind === 'OCIRepository' ? 'oci' : 'https'}://git.example.com/web`
  const spec = { interval: '1m', url, ...fields }
  const object = { apiVersion: `source.toolkit.fluxcd.io/${version}`, kind, metadata: { name: 'web' }, spec }
  const { config } = readConfig({ gitops: { fluxVersion } })
  const options = { paths: ['.'], config, isStatic: true, seed: 1, timeout: 60_000, lints: { all: false }, page: '' }
  const { applications } = checkSources(memoryFiles({ 'web.yaml': JSON.stringify(object) }), options)
  return applications
    .flatMap(({ findings }) => findings.map(({ severity, message }) => `${severity}: ${message}`))
    .join('\n')
}

test.each(['flux', 'argocd'])('the newest schemas of %s are those of the version that is assumed', (tool) => {
  expect(gitOpsReleases(tool).at(-1).minor).toBe(KNOWN_GITOPS_TOOLS[tool].newest)
})

test.each([
  ['v2.6', 'v1beta1 GitRepository', {}, /^$/],
  ['v2.7', 'v1beta1 GitRepository', {}, /^error: Flux 2.7 .* removed after 2.6$/],
  [undefined, 'v1beta1 GitRepository', {}, /^warning: Flux 2.9 does not serve/],
  ['v2.5', 'v1 OCIRepository', {}, /^error: .* added in 2.6$/],
  ['v2.5', 'v1 GitRepository', { sparseCheckout: ['a'] }, /^error: .*sparseCheckout/],
  ['v2.6', 'v1 GitRepository', { sparseCheckout: ['a'] }, /^$/],
  ['v2.99', 'v1 GitRepository', { future: true }, /^warning: .*future/],
  [undefined, 'v1 GitRepository', { serviceAccountName: 'a' }, /^error: .*serviceAccountName/],
  [undefined, 'v1 GitRepository', { url: `\${URL}`, interval: `\${INTERVAL}` }, /^(?!.*error:)/s],
  [undefined, 'v1 GitRepository', { provider: `\${CLOUD}` }, /^(?!.*error:)/s],
])('Flux %s, %s with %j', (fluxVersion, type, fields, expected) => {
  expect(reported(fluxVersion, type, fields)).toMatch(expected)
})

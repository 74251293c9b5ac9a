import { expect, test } from 'vitest'
import { load } from '../discovery/fixtures.ts'
import { OUTLINE_THRESHOLD } from '../discovery/scan.ts'
import { chartAt, manifest, yaml } from '../fixtures.ts'
import { missingDataObjects } from './outlined-entry.ts'

test('an outline looks for the ConfigMaps and Secrets with values that the manifests lack', () => {
  const references =
    '[{kind: ConfigMap, name: present}, {kind: ConfigMap, name: a}, {kind: Secret, name: b}, {kind: Bucket, name: c}]'
  const release = manifest('HelmRelease.helm.toolkit.fluxcd.io shop/web', `spec: {valuesFrom: ${references}}`)
  expect(missingDataObjects([release, manifest('ConfigMap shop/present')])).toEqual([
    { kind: 'ConfigMap', word: 'a' },
    { kind: 'Secret', word: 'b' },
  ])
})

const SOURCE = 'sourceRef: {kind: GitRepository, name: flux-system}'

/** The outline of a cluster that deploys a kustomization with `deferred`, and a chart whose values are in the ConfigMap `settings`. */
function outlineOf(
  deferred: string,
  valuesFrom: string,
  options = { outlining: { defersSources: true, renderedUnits: new Set() } },
) {
  const files = {
    ...Object.fromEntries(Array.from({ length: OUTLINE_THRESHOLD.files }, (_, index) => [`data/${index}.json`, ''])),
    ...chartAt('web'),
    'infra/kustomization.yaml': 'resources: [all.yaml]',
    'infra/all.yaml': deferred,
    'clusters/prod/all.yaml':
      yaml(
        'Kustomization.kustomize.toolkit.fluxcd.io flux-system/infra',
        `spec: {interval: 1m, prune: true, path: ./infra, ${SOURCE}}`,
      ) +
      yaml(
        'HelmRelease.helm.toolkit.fluxcd.io flux-system/web',
        `apiVersion: helm.toolkit.fluxcd.io/v2, spec: {interval: 1m, chart: {spec: {chart: ./web, ${SOURCE}}}, valuesFrom: [${valuesFrom}]}`,
      ),
  }
  return load(files, options).applications.find(({ deployedBy }) => deployedBy)!.outline
}

test.each([
  ['nothing is missing', yaml('Service'), '', false],
  ['optional values are nowhere', yaml('Service'), '{kind: ConfigMap, name: settings, optional: true}', false],
  [
    'optional values may be in a deferred source',
    yaml('ConfigMap flux-system/settings'),
    '{kind: ConfigMap, name: settings, optional: true}',
    true,
  ],
])('whether an outline is insufficient if %s', (_name, deferred, valuesFrom, expected) =>
  expect(outlineOf(deferred, valuesFrom)).toMatchObject({
    isInsufficient: expected,
    otherInputs: { ownObjects: [{ kind: 'Kustomization' }, { kind: 'HelmRelease' }] },
  }),
)

test('without --base there is no outline', () => expect(outlineOf(yaml('Service'), '', {})).toBeUndefined())

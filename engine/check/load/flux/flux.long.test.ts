import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { placeText } from '../../model/findings/finding.ts'
import { loadSources } from '../discovery/discover.ts'
import { configMap, deployment, titlesOf } from '../discovery/fixtures.ts'

const object = (apiVersion, kind, name, body, namespace = 'flux-system') =>
  `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}, namespace: ${namespace}}\n${body}\n`
const spec = (lines) => `spec:\n${lines.map((line) => `  ${line}`).join('\n')}`
const GIT = 'sourceRef: {kind: GitRepository, name: flux-system}'
const kustomization = (name, ...lines) =>
  object(
    'kustomize.toolkit.fluxcd.io/v1',
    'Kustomization',
    name,
    spec(lines.join().includes('sourceRef') ? lines : [...lines, GIT]),
  )
const release = (name, ...lines) => object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', name, spec(lines))
const source = (kind, name, ...lines) => object('source.toolkit.fluxcd.io/v1', kind, name, spec(lines))
const data = (kind, name, body) => object('v1', kind, name, body)

/** `§` stands for the dollar sign. */
function load(repository, locate) {
  const texts = Object.entries(repository).map(([path, text]) => [path, text.replaceAll('§', '$')])
  const { applications } = loadSources({ ...memoryFiles(Object.fromEntries(texts), '/repo'), locate }, { paths: ['.'] })
  const named = (name) => applications.find((one) => one.name.endsWith(`/${name}`) && one.deployedBy)
  const findings = applications.flatMap((one) => one.findings)
  return {
    applications,
    named,
    findings,
    first: (name) => named(name).manifests[0],
    reported: findings.map(({ place, severity, rule }) => `${place.file}:${place.line} ${severity} ${rule}`),
  }
}

const IMAGE = ['spec', 'template', 'spec', 'containers', '0', 'image']
const lineOf = (manifest, path) => placeText(manifest.placeOf(path)).replace(/:\d+$/, '')
const app = (...lines) => ({
  'clusters/prod/app.yaml': kustomization('app', 'path: ./app', 'targetNamespace: shop', ...lines),
})

describe('Kustomization', () => {
  test('a folder without a kustomization file is scanned as Flux scans it', () => {
    const { named, applications } = load({
      ...app(),
      '.sourceignore': 'draft.yaml\n.sops.yaml',
      'app/a.yaml': configMap('a'),
      'app/draft.yaml': configMap('draft'),
      'app/.sops.yaml': 'creation_rules: []',
      'app/deep/b.yml': configMap('b'),
      'app/built/kustomization.yaml': 'resources: [c.yaml]\nnamePrefix: x-',
      'app/built/c.yaml': configMap('c'),
    })
    expect(titlesOf(named('app')).toSorted()).toEqual(['ConfigMap/a', 'ConfigMap/b', 'ConfigMap/x-c'])
    expect(named('app').environment).toBe('clusters/prod')
    expect(applications.flatMap(titlesOf).filter((title) => title === 'ConfigMap/a')).toHaveLength(1)
  })

  test('its settings edit the kustomization file, and fields lead to the line that set them', () => {
    const { first, reported } = load({
      ...app(
        'images: [{name: nginx, newTag: "2"}]',
        'namePrefix: new-',
        'components: [../part, ../absent]',
        'ignoreMissingComponents: true',
        'commonMetadata: {labels: {team: a}}',
        'patches:',
        '- target: {kind: Deployment}',
        '  patch: |',
        '    - {op: replace, path: /spec/replicas, value: 3}',
      ),
      'app/kustomization.yaml':
        'resources: [web.yaml]\nnamePrefix: old-\nimages: [{name: nginx, newName: mirror/nginx}]',
      'app/web.yaml': deployment('web'),
      'part/kustomization.yaml': 'apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\nnameSuffix: -part',
    })
    const web = first('app')
    expect(reported).toEqual([])
    expect(web.object.metadata).toEqual({ name: 'new-web-part', namespace: 'shop', labels: { team: 'a' } })
    expect(web.object.spec).toMatchObject({
      replicas: 3,
      template: { spec: { containers: [{ image: 'mirror/nginx:2' }] } },
    })
    expect(
      [IMAGE, ['spec', 'replicas'], ['metadata', 'labels', 'team'], ['spec', 'selector']].map((path) =>
        lineOf(web, path),
      ),
    ).toEqual(['clusters/prod/app.yaml:8', 'clusters/prod/app.yaml:16', 'clusters/prod/app.yaml:12', 'app/web.yaml:7'])
  })

  test('a missing path is an error with the nearest real one, and a warning while suspended', () => {
    const files = (...more) => ({
      'clusters/prod/a.yaml': kustomization('a', 'path: ./apps/biling', ...more),
      'apps/billing/a.yaml': configMap('a'),
    })
    expect(load(files()).reported).toEqual(['clusters/prod/a.yaml:6 error path-not-found'])
    expect(load(files()).findings[0].fix).toBe('Did you mean "./apps/billing"?')
    expect(load(files('suspend: true')).reported).toEqual(['clusters/prod/a.yaml:6 warning path-not-found'])
  })

  test('a broken build is reported once', () => {
    const files = { ...app(), 'app/kustomization.yaml': 'resources:\n- a.yaml\n- b.yaml', 'app/a.yaml': configMap('a') }
    expect(load(files).reported).toEqual(['app/kustomization.yaml:3 error kustomize-build'])
  })

  test('an object without a namespace is reported', () => {
    const files = { 'clusters/prod/a.yaml': kustomization('a', 'path: app'), 'app/a.yaml': configMap('a') }
    expect(load(files).reported).toEqual(['app/a.yaml:3 error namespace-not-specified'])
  })

  test('another repository is a gap until it is fetched', () => {
    const files = {
      'clusters/prod/a.yaml':
        source('GitRepository', 'other', 'url: https://git.example/other', 'ref: {tag: v1}') +
        kustomization('a', 'path: deploy', 'targetNamespace: x', 'sourceRef: {kind: GitRepository, name: other}'),
      '/<remote>/other/deploy/a.yaml': configMap('a'),
    }
    expect(load(files).findings).toMatchObject([{ rule: 'not-fetched', gap: {} }])
    const fetched = load(files, ({ ref }) => (ref === 'v1' ? { state: 'present', path: '/<remote>/other' } : undefined))
    expect(titlesOf(fetched.named('a'))).toEqual(['ConfigMap/a'])
  })

  test('an ArtifactGenerator selects a part of the repository', () => {
    const copy = '{from: "@repo/apps/a/**", to: "@artifact/a/"}'
    const { named } = load({
      'clusters/prod/artifacts.yaml': object(
        'source.extensions.fluxcd.io/v1beta1',
        'ArtifactGenerator',
        'g',
        spec([
          'sources: [{alias: repo, kind: GitRepository, name: flux-system}]',
          `artifacts: [{name: part, copy: [${copy}]}]`,
        ]),
      ),
      'clusters/prod/a.yaml': kustomization('a', 'path: ./', 'sourceRef: {kind: ExternalArtifact, name: part}'),
      'apps/a/a.yaml': configMap('a'),
      'apps/b/b.yaml': configMap('b'),
    })
    expect(titlesOf(named('a'))).toEqual(['ConfigMap/a'])
  })

  test('the Kustomization that applies the cluster’s folder fills in the others first', () => {
    const { named, reported } = load({
      'clusters/prod/a.yaml': kustomization('a', 'path: ./apps/§{STAGE}', 'targetNamespace: x'),
      'clusters/prod/flux-system/sync.yaml': kustomization(
        'flux-system',
        'path: clusters/prod',
        'postBuild: {substitute: {STAGE: live}}',
      ),
      'apps/live/a.yaml': configMap('a'),
    })
    expect([named('a').path, reported]).toEqual(['apps/live', []])
  })

  test('the folders of a cluster are one environment, and a loose patch is not followed', () => {
    const { applications, reported } = load({
      'clusters/prod/apps/a.yaml': kustomization('a', 'path: app', 'dependsOn: [{name: b}]'),
      'clusters/prod/infra/b.yaml': kustomization('b', 'path: app'),
      'clusters/eu/one/a.yaml': kustomization('a', 'path: app'),
      'clusters/eu/two/a.yaml': kustomization('a', 'path: app'),
      'app/a.yaml': data('ConfigMap', 'a', ''),
    })
    expect(reported).toEqual([])
    expect(new Set(applications.map(({ environment }) => environment))).toEqual(
      new Set(['clusters/prod', 'clusters/eu/one', 'clusters/eu/two']),
    )
    expect(load({ 'patch.yaml': release('web', 'values: {a: b}') }).reported).toEqual([])
  })

  test('a FluxInstance is an entry point', () => {
    const sync = 'sync: {kind: GitRepository, url: https://git.example/fleet, ref: refs/heads/main, path: live}'
    const { applications } = load({
      'setup/flux.yaml': object('fluxcd.controlplane.io/v1', 'FluxInstance', 'flux', spec([sync])),
      'live/a.yaml': data('ConfigMap', 'a', ''),
    })
    expect(applications.filter((one) => titlesOf(one).includes('ConfigMap/a')).map(({ name }) => name)).toEqual([
      'Kustomization flux-system/flux-system',
    ])
  })

  test('dependsOn gives the order; missing dependencies and cycles are errors', () => {
    const cluster = (needs) =>
      load({
        'clusters/prod/all.yaml': Object.entries(needs)
          .map(([name, on]) => kustomization(name, 'path: app', `dependsOn: [${on && `{name: ${on}}`}]`))
          .join(''),
        'app/a.yaml': data('ConfigMap', 'a', ''),
      })
    const order = cluster({ apps: 'infra', infra: '' }).applications.filter((one) => one.deployedBy)
    expect(order.map(({ name }) => name.split('/')[1])).toEqual(['infra', 'apps'])
    expect(cluster({ apps: 'infar', infra: '' }).findings).toMatchObject([
      { severity: 'error', fix: 'Did you mean "infra"?' },
    ])
    expect(cluster({ apps: 'infra', infra: 'apps', more: 'apps' }).reported).toEqual([
      'clusters/prod/all.yaml:7 error dependency-cycle',
    ])
  })
})

describe('postBuild', () => {
  const script = 'kind: ConfigMap\napiVersion: v1\nmetadata: {name: a}\ndata:\n  script: echo §§{HOME} §HOME §{N}\n'
  const scaled = deployment('web').replace('replicas: 1', 'replicas: §{N}')
  const FROM = 'postBuild: {substituteFrom: [{kind: Secret, name: vars}]}'

  test('values are substituted in the text, and inline ones win', () => {
    const { named } = load({
      ...app('postBuild: {substitute: {"N": "3"}, substituteFrom: [{kind: ConfigMap, name: vars}]}'),
      'clusters/prod/vars.yaml': data('ConfigMap', 'vars', 'data: {"N": "2", TAG: "1.9"}'),
      'app/a.yaml': script,
      'app/web.yaml': scaled.replace('1.27', '§{TAG}'),
    })
    expect(named('app').manifests.map(({ object }) => object)).toMatchObject([
      { data: { script: 'echo §{HOME} §HOME 3'.replaceAll('§', '$') } },
      { spec: { replicas: 3, template: { spec: { containers: [{ image: 'nginx:1.9' }] } } } },
    ])
  })

  test('a quoted variable that becomes a number is an error, and its fix keeps the string', () => {
    const withPort = (text) =>
      load({
        ...app(`postBuild: {substitute: {PORT: "80", quote: '"'}}`),
        'app/a.yaml': configMap('a', `{port: "${text}"}`),
      })
    expect(withPort('§{PORT}').findings).toMatchObject([
      {
        severity: 'error',
        message: expect.stringContaining('Flux drops the quotes'),
        fix: expect.stringContaining('{quote}'),
      },
    ])
    const fixed = withPort('§{quote}§{PORT}§{quote}')
    expect([fixed.findings, fixed.first('app').object.data]).toEqual([[], { port: '80' }])
  })

  test('nothing is substituted without variables, or with the annotation', () => {
    const disabled = script.replace(
      'name: a',
      'name: a, annotations: {kustomize.toolkit.fluxcd.io/substitute: disabled}',
    )
    for (const files of [
      { ...app(), 'app/a.yaml': script },
      { ...app('postBuild: {substitute: {X: z}}'), 'app/a.yaml': disabled },
    ])
      expect(load(files).first('app').object.data.script.replaceAll('$', '§')).toBe('echo §§{HOME} §HOME §{N}')
  })

  test('an unset variable becomes empty, and a malformed one is an error', () => {
    const set = app('postBuild: {substitute: {X: z}}')
    const unset = load({ ...set, 'app/web.yaml': scaled })
    expect([unset.first('app').object.spec.replicas, unset.reported]).toEqual([
      null,
      ['app/web.yaml:6 error unset-variable'],
    ])
    expect(load({ ...set, 'app/a.yaml': script.replace('{N}', '{a.b}') }).reported).toEqual([
      'app/a.yaml:5 error flux-substitution',
    ])
  })

  test.each([
    ['outside the input', {}],
    [
      'encrypted',
      {
        'clusters/prod/vars.yaml': data(
          'Secret',
          'vars',
          'stringData: {"N": "ENC[AES256_GCM,data:x,type:str]"}\nsops: {}',
        ),
      },
    ],
  ])('a value that is %s gets a dummy value', (_, more) => {
    const { first, named, reported } = load({ ...app(FROM), ...more, 'app/web.yaml': scaled })
    expect([first('app').object.spec.replicas, reported]).toEqual([1, []])
    expect(named('app').assumptions.map(({ subject }) => subject)).toContain('§{N}'.replace('§', '$'))
  })
})

describe('HelmRelease', () => {
  const chart = (folder) => ({
    [`${folder}/Chart.yaml`]: 'apiVersion: v2\nname: web\nversion: 1.0.0',
    [`${folder}/values.yaml`]: 'a: default\nb: default',
    [`${folder}/prod.yaml`]: 'a: file',
    [`${folder}/crds/crd.yaml`]:
      'apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: as.x.io}',
    [`${folder}/templates/map.yaml`]:
      '{{ if .Values.strict }}{{ required "set key" .Values.key }}{{ end }}\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Release.Name }}\ndata: {{ toJson .Values }}',
  })
  const LOCAL = `chart: {spec: {chart: ./chart, ${GIT}}}`
  const SKIP = 'install: {crds: Skip}'
  const cluster = (text, locate) =>
    load(
      {
        'clusters/prod/app.yaml': kustomization('app', 'path: app'),
        'app/all.yaml': text,
        ...chart(locate ? '/<remote>/web' : 'chart'),
      },
      locate,
    )

  test('a local chart is rendered once, under the default release name', () => {
    const { applications, named } = cluster(release('web', LOCAL, 'targetNamespace: shop'))
    expect(applications.filter(({ type }) => type === 'helm')).toHaveLength(1)
    expect(titlesOf(named('web'))).toEqual(['CustomResourceDefinition/as.x.io', 'ConfigMap/shop-web'])
    expect(named('web').manifests[1].object.metadata.namespace).toBe('shop')
    const long = cluster(release('web', LOCAL, SKIP, `targetNamespace: ${'n'.repeat(60)}`))
    expect(long.first('web').object.metadata.name).toMatch(/^n{40}-[0-9a-f]{12}$/)
  })

  test('inline values beat valuesFrom, and a targetPath at the top level', () => {
    const from =
      '[{kind: Secret, name: s, valuesKey: k, targetPath: c}, {kind: ConfigMap, name: m}, {kind: ConfigMap, name: none, optional: true}]'
    const { first, reported } = cluster(
      release('web', LOCAL, SKIP, `valuesFrom: ${from}`, 'values: {b: inline, c: inline}') +
        data('ConfigMap', 'm', 'data: {values.yaml: "{a: map, b: map}"}') +
        data('Secret', 's', 'data: {k: cGF0aA==}'),
    )
    expect([first('web').object.data, reported]).toEqual([{ a: 'map', b: 'inline', c: 'inline' }, []])
  })

  test('valuesFrom reads a Secret whose base64 kustomize has broken into lines', () => {
    const long = 'x'.repeat(80)
    const wrapped = JSON.stringify(btoa(`a: ${long}`).replace(/.{1,70}/g, '$&\n'))
    const { first, reported } = cluster(
      release('web', LOCAL, SKIP, 'valuesFrom: [{kind: Secret, name: s}]') +
        data('Secret', 's', `data: {values.yaml: ${wrapped}}`),
    )
    expect([first('web').object.data.a, reported]).toEqual([long, []])
  })

  test.each([
    ['targetPath: c', 'first,hunter2'],
    ['optional: false', 'a: *hunter2'],
  ])('an unusable Secret is not quoted (%s)', (setting, value) => {
    const { findings } = cluster(
      release('web', LOCAL, SKIP, `valuesFrom: [{kind: Secret, name: s, valuesKey: k, ${setting}}]`) +
        data('Secret', 's', `data: {k: ${btoa(value)}}`),
    )
    expect(findings).toMatchObject([{ severity: 'error', rule: 'invalid-values' }])
    expect(JSON.stringify(findings)).not.toContain('hunter2')
  })

  test('valuesFiles replace the defaults', () => {
    const { first } = cluster(release('web', LOCAL.replace('chart,', 'chart, valuesFiles: [chart/prod.yaml],'), SKIP))
    expect(first('web').object.data).toEqual({ a: 'file' })
  })

  test('post-renderers and commonMetadata apply, also in their older form', () => {
    const patch =
      '{target: {version: v1, kind: ConfigMap, name: web}, patch: [{op: add, path: /data/c, value: patched}]}'
    const { first } = cluster(
      release(
        'web',
        LOCAL,
        SKIP,
        `postRenderers: [{kustomize: {patchesJson6902: [${patch}]}}]`,
        'commonMetadata: {labels: {team: a}}',
      ),
    )
    expect(first('web').object).toMatchObject({ metadata: { labels: { team: 'a' } }, data: { c: 'patched' } })
    expect(lineOf(first('web'), ['data', 'c'])).toBe('app/all.yaml:8')
  })

  test('misspelt values objects and keys are errors, and unknown values are not', () => {
    const from = (entry) =>
      cluster(
        release('web', LOCAL, `valuesFrom: [${entry}]`, 'values: {strict: true}') +
          data('ConfigMap', 'settings', 'data: {values.yaml: ""}'),
      )
    expect(from('{kind: ConfigMap, name: setings}').reported).toEqual(['app/all.yaml:7 error missing-object'])
    expect(from('{kind: ConfigMap, name: settings, valuesKey: value.yaml}').reported).toEqual([
      'app/all.yaml:7 error missing-key',
    ])
    expect(from('{kind: Secret, name: vault}').reported).toEqual(['app/all.yaml:7 note values-not-known'])
    expect(from('{kind: ConfigMap, name: settings}').findings).toMatchObject([{ severity: 'error' }])
  })

  const REPOSITORY = source('HelmRepository', 'vendor', 'type: oci', 'url: oci://registry.example/charts')
  const SPEC = 'chart: web, version: 1.x, sourceRef: {kind: HelmRepository, name: vendor}'
  const IN_REPOSITORY = { type: 'chart', repository: 'oci://registry.example/charts', name: 'web', version: '1.x' }

  test.each([
    [release('web', `chart: {spec: {${SPEC}}}`) + REPOSITORY, IN_REPOSITORY],
    [
      release('web', 'chartRef: {kind: HelmChart, name: c}') + source('HelmChart', 'c', `{${SPEC}}`) + REPOSITORY,
      IN_REPOSITORY,
    ],
    [
      release('web', 'chartRef: {kind: OCIRepository, name: o}') +
        source('OCIRepository', 'o', 'url: oci://registry.example/web'),
      { type: 'oci', tag: 'latest' },
    ],
  ])('remote chart %# is a gap until it is fetched', (text, expected) => {
    const asked = []
    const { named } = cluster(text, (remote) => asked.push(remote) && { state: 'present', path: '/<remote>/web' })
    expect([[...new Set(asked)], titlesOf(named('web')).at(-1)]).toMatchObject([[expected], 'ConfigMap/web'])
    expect(cluster(text).named('web').findings).toMatchObject([{ severity: 'note', rule: 'not-fetched', gap: {} }])
  })

  test('a source that no kustomization lists is an error', () => {
    const { reported } = load({
      'clusters/prod/app.yaml': kustomization('app', 'path: app'),
      'app/kustomization.yaml': 'resources: [web.yaml]',
      'app/web.yaml':
        release('web', `chart: {spec: {${SPEC}}}`) + source('HelmRepository', 'other', 'url: https://charts.example'),
      'app/vendor.yaml': REPOSITORY,
    })
    expect(reported).toContain('app/web.yaml:6 error missing-source')
  })

  test('a missing source is an error only if the cluster should have it', () => {
    const text = release('web', `chart: {spec: {${SPEC.replace('vendor', 'vendr')}}}`)
    expect(cluster(text + REPOSITORY).findings).toMatchObject([{ severity: 'error', fix: 'Did you mean "vendor"?' }])
    expect(load({ 'web.yaml': text }).findings).toMatchObject([{ severity: 'note', gap: {} }])
  })
})

test('the substitutions of a Kustomization share one limit', () => {
  const { reported } = load({
    ...app(`postBuild: {substitute: {A: ${'x'.repeat(100_000)}}}`),
    'app/a.yaml': Array.from({ length: 20 }, (_, index) =>
      data('ConfigMap', `m${index}`, `data: {a: "a\\n${'§{A}'.repeat(20)}"}`),
    ).join(''),
  })
  expect(reported).toEqual([expect.stringMatching(/^clusters\/prod\/app.yaml:\d+ warning too-large$/)])
})

test('a substitution that gives invalid YAML does not quote the value', () => {
  const { findings } = load({
    ...app('postBuild: {substitute: {A: "*hunter2"}}'),
    'app/a.yaml': data('Secret', 's', 'stringData:\n  a: §{A}'),
  })
  expect(findings).toMatchObject([{ severity: 'error', rule: 'flux-substitution' }])
  expect(JSON.stringify(findings)).not.toContain('hunter2')
})

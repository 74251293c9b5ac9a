import fc from 'fast-check'
import { expect, test } from 'vitest'
import { withoutOptimizations } from '../../../std/cache.ts'
import { NO_OVERRIDES } from '../../model/findings/values-candidate.ts'
import { configMap, load } from '../discovery/fixtures.ts'

/** Each way in which the output of a template can depend on values, or on the templates that ran before it. */
const ACTIONS = [
  '{{ .Values.a.x }}',
  '{{ toJson .Values.a }}',
  '{{ if .Values.b }}yes{{ else }}no{{ end }}',
  '{{ range $key, $_ := .Values.b }}{{ $key }}{{ end }}',
  '{{ range .Values.list }}{{ .x }}{{ end }}',
  '{{ len .Values.list }} {{ concat .Values.list (list 1) | toJson }}',
  '{{ hasKey .Values.a "y" }} {{ dig "a" "y" "none" .Values.AsMap }}',
  '{{ typeOf .Values.a.x }} {{ kindOf .Values.b }}',
  '{{ .Values.YAML | sha1sum }}',
  '{{ (.Values.Table "a").x }}',
  '{{ deepEqual .Values.a .Values.b }}',
  '{{ include "helper" . }} {{ include "shared" . }}',
  '{{ include (print $.Template.BasePath "/fixed.yaml") . | sha256sum }}',
  '{{ tpl .Values.text . }}',
  '{{ $_ := set .Values.a "x" .Values.b.x }}',
  '{{ if .Values.on }}{{ $_ := unset .Values.a "x" }}{{ end }}',
  '{{ $_ := set .Values "b" .Values.a }}',
  '{{ if .Values.on }}{{ $_ := set .Values "b" .Values.a }}{{ end }}',
  '{{ .Values.b.y }}{{ $_ := set .Values.a "y" (print .Values.a.y 1) }}{{ .Values.b.y }} {{ .Values.text | len }}',
  '{{ $_ := set .Values.global "x" .Values.a.y }}',
  '{{ $_ := merge .Values.b .Values.a }}',
  '{{ $_ := mergeOverwrite (merge (dict) (pick .Values "a")) (dict "a" .Values.b) }}',
  '{{ mergeOverwrite (deepCopy .Values.a) .Values.b | toJson }}',
  '{{ range .Values.list }}{{ $_ := set . "x" $.Values.on }}{{ end }}',
  '{{ $_ := set $ "kept" (dict "a" .Values.a "files" (.Files.Glob (ternary "one*" "two*" (empty .Values.on)))) }}',
  '{{ with .kept }}{{ .a.x }} {{ .files.AsConfig | quote }}{{ end }}',
  '{{ with .kept }}{{ $_ := set .a "y" "kept" }}{{ end }}',
  '{{ randAlpha 3 }}',
  '{{ if .Values.on }}{{ uuidv4 }}{{ end }}',
  '{{ .Release.Name }} {{ .Release.Revision }}',
  '{{ $_ := set .Release "Name" (toString .Values.on) }}',
  '{{ if .Values.on }}{{ .Capabilities.APIVersions.Has "example.com/v1" }}{{ end }}',
  '{{ keys .Subcharts }} {{ len .Chart.Dependencies }}',
  '{{ if .Values.a.y }}{{ required "b.y is missing" .Values.b.y }}{{ end }}',
]

const chartWith = (actions) => ({
  'web/Chart.yaml': `{apiVersion: v2, name: web, version: 1.0.0, dependencies: [{name: db, version: 1.0.0, condition: db.enabled}]}`,
  'web/values.yaml': '{a: {x: 1}, b: {}, list: [{x: 1}], text: "{{ .Values.a.y }}", global: {}, db: {enabled: true}}',
  'web/one.txt': '1',
  'web/two.txt': '2',
  'web/templates/_helpers.tpl': '{{ define "helper" }}{{ with .Values.b.x }}{{ . }}{{ end }}{{ end }}',
  'web/templates/fixed.yaml': configMap('fixed', '{x: "{{ .Values.b.y }}"}'),
  'web/charts/db/Chart.yaml': '{apiVersion: v2, name: db, version: 1.0.0}',
  'web/charts/db/templates/_helpers.tpl': '{{ define "shared" }}db{{ end }}',
  'web/charts/db/templates/db.yaml': configMap('db', '{x: "{{ .Values.global.x }}"}'),
  ...Object.fromEntries(
    actions.map((action, index) => [`web/templates/${index}.yaml`, configMap(`c${index}`, `\n  x: |\n    _${action}`)]),
  ),
})

const rendererOf = (files) => load(files).applications[0]!.release?.renderer()

const override = (paths, values) =>
  fc.record({
    path: fc.constantFrom(...paths.map((path) => path.split('.'))),
    value: fc.constantFrom(...values),
    origin: fc.constant('generated'),
  })

const candidate = fc.record(
  {
    overrides: fc.array(
      fc.oneof(
        override(['on', 'db.enabled'], [true, false]),
        override(['a.x', 'a.y', 'b.x', 'b.y', 'b', 'global.x'], [1, 1.5, '1', '', null, {}, { x: 1 }, []]),
        override(['list'], [[], [{ x: 2 }], [{ x: 1 }, {}]]),
        override(['text'], ['{{ .Values.on }}', '{{ $_ := set .Values.a "x" 7 }}']),
      ),
      { maxLength: 2 },
    ),
    releaseName: fc.constant('other'),
    apiVersions: fc.constant(['example.com/v1']),
  },
  { requiredKeys: ['overrides'] },
)

const resultOf = ({ manifests, release, ...rest }) => ({
  ...rest,
  objects: manifests.map(({ object }) => object),
  release: release && [release.name, release.values, release.definitions, release.observed.inputs],
})

test('a series of renders gives the same results with and without optimisations', () => {
  const actions = fc.shuffledSubarray(ACTIONS, { minLength: 6, maxLength: 10 })
  const agree = (chosen, candidates) => {
    const renderer = rendererOf(chartWith(chosen))
    fc.pre(renderer !== undefined)
    for (const one of [NO_OVERRIDES, ...candidates, NO_OVERRIDES])
      expect(resultOf(renderer.render(one))).toEqual(withoutOptimizations(() => resultOf(renderer.render(one))))
  }
  fc.assert(fc.property(actions, fc.array(candidate, { minLength: 6, maxLength: 10 }), agree), {
    seed: Number(process.env.OPTIMIZATIONS_SEED ?? 1),
    numRuns: Number(process.env.OPTIMIZATIONS_RUNS ?? 25),
  })
})

test('an unchanged document is the identical object, also in a changed file, as a hook or as a CRD', () => {
  const hook = '{apiVersion: v1, kind: Secret, metadata: {name: h, annotations: {helm.sh/hook: pre-install}}}'
  const { render } = load(
    {
      'web/Chart.yaml': '{apiVersion: v2, name: web, version: 1.0.0}',
      'web/crds/crd.yaml': '{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: c}}',
      'web/templates/a.yaml': [hook, configMap('a', '{x: "{{ .Values.x }}"}'), configMap('b')].join('\n---\n'),
    },
    { namespace: 'shop' },
  ).applications[0]!.release!.renderer()
  const changed = { overrides: [{ path: ['x'], value: true, origin: 'switch' }] }
  const [first, second, third] = [NO_OVERRIDES, changed, NO_OVERRIDES].map((one) => render(one).manifests)
  const sameAsFirst = (manifests) => manifests.map(({ object }, index) => object === first[index].object)
  expect(sameAsFirst(second)).toEqual([true, true, false, true])
  expect(sameAsFirst(third)).toEqual([true, true, true, true])
})

test('each candidate has the whole budget, and a reused template counts against it', () => {
  const { render } = rendererOf({
    'web/Chart.yaml': '{apiVersion: v2, name: web, version: 1.0.0}',
    'web/templates/a.yaml': `{{ if .Values.on }}{{ $_ := repeat 30000000 "x" }}{{ $_ := repeat 30000000 "x" }}{{ end }}`,
    'web/templates/b.yaml': `{{ range until 4 }}{{ $_ := repeat 30000000 "x" }}{{ end }}${configMap('b')}`,
  })
  const on = { overrides: [{ path: ['on'], value: true, origin: 'switch' }] }
  const messages = [NO_OVERRIDES, NO_OVERRIDES, on, NO_OVERRIDES].map((one) =>
    render(one).findings.map(({ message }) => message),
  )
  expect(messages).toEqual([[], [], [expect.stringContaining("kubefold's limit")], []])
})

test('a map that one template has read and stored shows what a later one assigns', () => {
  const { render } = rendererOf({
    'web/Chart.yaml': '{apiVersion: v2, name: web, version: 1.0.0}',
    'web/values.yaml': 'a: {x: old}',
    'web/templates/c.yaml': '{{ if .Values.a.x }}{{ $_ := set $ "kept" .Values.a }}{{ end }}',
    'web/templates/b.yaml': '{{ if .Values.on }}{{ $_ := set .Values.a "x" "new" }}{{ end }}',
    'web/templates/a.yaml': configMap('a', '{x: "{{ .kept.x }}"}'),
  })
  const on = { overrides: [{ path: ['on'], value: true, origin: 'switch' }] }
  expect([NO_OVERRIDES, on].map((one) => render(one).manifests[0].object.data.x)).toEqual(['old', 'new'])
})

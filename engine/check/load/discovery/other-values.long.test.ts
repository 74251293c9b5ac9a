import { expect, test } from 'vitest'
import { chartAt, tree } from '../fixtures.ts'
import { loadChart } from '../helm/helm.ts'
import { failsWithOtherValues, mayDecideByName, type Unknowns } from './other-values.ts'

const FAIL = '{{ .Values.missing.name }}'
const RELEASE = {
  name: 'web',
  namespace: 'default',
  values: [],
  set: [{ name: 'set', argument: 'replicas=1' }],
  apiVersions: [],
}

function failsAlways(template: string, unknowns: Partial<Unknowns>, others = {}): boolean {
  const files = tree({ ...chartAt('web', template), 'web/values.yaml': 'stage: dev\nzone: a', ...others })
  return failsWithOtherValues(
    files,
    'web',
    RELEASE,
    { keys: [], fields: [], ...unknowns },
    loadChart(files, 'web', RELEASE),
  )
}

const STAGE = { keys: ['stage'] }

test.each([
  ['the chart renders', '', STAGE, false],
  ['nothing is unknown', FAIL, {}, false],
  ['the value is not read', FAIL, STAGE, true],
  ['the value is only printed', `# {{ .Values.stage }}\n${FAIL}`, STAGE, true],
  ['another value is looked up', `# {{ $a := .Values.zone }}{{ len $a }}\n${FAIL}`, STAGE, true],
  ['the value is looked up', `# {{ hasKey .Values .Values.stage }}\n${FAIL}`, STAGE, false],
  ['it is looked up through a variable', `# {{ $a := .Values.stage }}{{ hasKey .Values $a }}\n${FAIL}`, STAGE, false],
  [
    'a literal of the chart avoids the failure',
    `{{ if ne (toString .Values.stage) "prod" }}${FAIL}{{ end }}`,
    STAGE,
    false,
  ],
  [
    'another value fails elsewhere',
    `{{ if not .Values.stage }}{{ .Values.absent.name }}{{ end }}\n${FAIL}`,
    STAGE,
    false,
  ],
  [
    'the chart refuses some values',
    `{{ if not .Values.stage }}{{ fail "give a stage" }}{{ end }}\n${FAIL}`,
    STAGE,
    true,
  ],
  ['some values have the wrong type', `# {{ upper .Values.stage }}\n${FAIL}`, STAGE, true],
  [
    'the chart validates the form of the value',
    '{{ if not (hasPrefix "eu-" .Values.stage) }}{{ fail "no region" }}{{ end }}',
    STAGE,
    false,
  ],
  ['the chart refuses something else', '# {{ .Values.stage }}\n{{ fail "never" }}', STAGE, true],
  ['it tests the form of the value and fails elsewhere', `# {{ hasPrefix "eu-" .Values.stage }}\n${FAIL}`, STAGE, true],
  [
    'two unknowns together avoid the failure',
    `{{ if or .Values.stage .Values.zone }}${FAIL}{{ end }}`,
    { keys: ['stage', 'zone'] },
    false,
  ],
  [
    'a key and the name together avoid it',
    `{{ if or .Values.stage (eq .Release.Name "web") }}${FAIL}{{ end }}`,
    { ...STAGE, fields: ['name'] },
    false,
  ],
  ['the name is taken apart', `# {{ len .Release.Name }}\n${FAIL}`, { fields: ['name'] }, false],
  ['the name is taken apart, but is known', `# {{ len .Release.Name }}\n${FAIL}`, { fields: ['namespace'] }, true],
  ['the namespace is taken apart', `# {{ len .Release.Namespace }}\n${FAIL}`, { fields: ['namespace'] }, false],
  ['there are too many unknowns to try', FAIL, { keys: [...'abcdefghijklmn'] }, false],
])('whether a failure is proven not to depend on the unknowns if %s', (_name, template, unknowns, expected) =>
  expect(failsAlways(template, unknowns)).toBe(expected),
)

test.each([
  ['stage', false],
  ['zone', true],
])('whether a schema that rejects %s does so with any stage: %s', (key, expected) => {
  const schema = JSON.stringify({ properties: { [key]: { enum: ['live'] } } })
  expect(failsAlways('', STAGE, { 'web/values.schema.json': schema })).toBe(expected)
})

test.each([
  ['{{ .Release.Name }}-web', false],
  ['{{ if .Values.name }}', false],
  ['{{ if contains $name .Release.Name }}', false],
  ['{{ if eq .Release.Name "prod" }}', true],
  ['{{ $a := .Release.Name }}{{ index .Values $a }}', true],
])('whether %s decides by the name of the release: %s', (text, expected) =>
  expect(mayDecideByName(new Map([['templates/a.yaml', { text }]]))).toBe(expected),
)

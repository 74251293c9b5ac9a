/** The doubts of a deploy command reach the applications that it names. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { check } from '../../../index.ts'
import { broken, chart, kustomization } from '../deployed/fixtures.ts'
import { deployment } from './fixtures.ts'

const run = (files) => check({ files }, { static: true })
const errorsOf = (files) =>
  run(files).findings.flatMap(({ severity, ruleName, file }) => (severity === 'error' ? `${ruleName} ${file}` : []))

const COUNTED = deployment('web').replace('replicas: 1', 'replicas: {{ .Values.count }}')
const CHART = chart('web', COUNTED, 'count: 1')
const BAD_INSTALL = 'helm upgrade --install web ./web --set count=-1'
const PLAIN = { 'k8s/web.yaml': broken('web') }
const BUILT = { ...PLAIN, 'k8s/kustomization.yaml': kustomization('- web.yaml') }

test.each([
  [BAD_INSTALL, CHART],
  ['kubectl apply -f k8s', PLAIN],
  ['kubectl apply -k k8s', BUILT],
])('%s fails the check if one such command is understood, whatever its script is called', (command, files) => {
  const doubtful = { ...files, 'deploy.sh': `./generate\n${command}` }
  expect(errorsOf(doubtful)).toEqual([])
  expect(errorsOf({ ...doubtful, 'test.sh': command })).toHaveLength(1)
})

test.each([`! ${BAD_INSTALL}`, `./prepare\n${BAD_INSTALL}`])('the test %j causes no error', (script) =>
  expect(errorsOf({ ...CHART, 'run.sh': script })).toEqual([]),
)

test('a default that the pipeline replaces with an unknown value causes no error', () =>
  expect(errorsOf({ ...chart('web', COUNTED, 'count: -1'), 'a.sh': 'helm install web ./web --set count=$N' })).toEqual(
    [],
  ))

test.each([
  ['kubectl apply -n prod -f k8s', 1],
  ['kubectl apply -n staging -f k8s', 0],
  ['kubectl apply -n "${NS:-prod}" -f k8s', 0],
  ['kubectl config set-context --current --namespace prod; kubectl apply -f k8s', 0],
  ['./generate; kubectl apply -n prod -f k8s', 0],
])('an object in the namespace staging: %s', (script, count) => {
  const manifest = '{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: staging}}'
  expect(errorsOf({ 'k8s/a.yaml': manifest, 'deploy.sh': script })).toHaveLength(count)
})

test.each([
  ['', {}, ['warning']],
  ['./generate;', {}, []],
  ['echo "a: 1" > web/prod.yml;', {}, []],
  ['', { '.gitignore': 'prod.yml', '.git/HEAD': '' }, []],
])('a values file that does not exist, after %j and with %j', (before, more, severities) => {
  const { findings } = run({ ...CHART, ...more, 'deploy.sh': `${before} helm install web ./web -f web/prod.yml` })
  expect(findings.flatMap(({ ruleName, severity }) => (ruleName === 'path-not-found' ? severity : []))).toEqual(
    severities,
  )
})

/** Each source is broken unless its command is read, or is broken in any case. */
const REPOSITORIES = [
  [chart('web', COUNTED, 'count: -1'), 'helm upgrade web ./web --set=count=1'],
  [CHART, 'helm upgrade web ./web --set=count=-1'],
  [{ 'k8s/web.yaml': deployment('web'), 'old/db.yaml': broken('db') }, 'kubectl apply --filename=k8s'],
  [
    { ...BUILT, 'k8s/web.yaml': deployment('web'), 'old/db.yaml': broken('db') },
    'kustomize build k8s | kubectl apply -f-',
  ],
  [{ 'k8s/web.yaml': deployment('APP_NAME') }, 'sed s/APP_NAME/web/ k8s/web.yaml | kubectl apply -f-'],
]

const PIPELINES = [
  (lines) => ({ 'deploy.sh': lines.join('\n') }),
  (lines) => ({ Makefile: `deploy:\n\t${lines.join('\n\t')}` }),
  (lines) => ({ '.github/workflows/a.yml': JSON.stringify({ jobs: { a: { steps: lines.map((run) => ({ run })) } } }) }),
]

const unrecognised = fc.stringMatching(/^zz[a-z]{1,5}$/)

test('adding an unrecognised command, flag or file to a pipeline never creates an error', () => {
  const addition = fc.record({
    word: unrecognised,
    argument: fc.constantFrom('', 'value', 'k8s', 'old/db.yaml', 'web/values.yaml'),
    as: fc.constantFrom('command before', 'command after', 'filter', 'flag', 'flag with value', 'file'),
    at: fc.nat(),
  })
  fc.assert(
    fc.property(
      fc.constantFrom(...REPOSITORIES),
      fc.constantFrom(...PIPELINES),
      addition,
      ([files, command], pipeline, added) => {
        const { word, argument, as, at } = added
        const program = `${word} ${argument}`
        const words = command.split(' ')
        const ends = [...words.keys()].filter((index) => words[index] !== '|')
        const withFlag = (flag) => words.toSpliced(ends[at % ends.length] + 1, 0, flag).join(' ')
        const lines = {
          'command before': [program, command],
          'command after': [command, program],
          filter: [command.replace('|', `| ${word} |`)],
          flag: [withFlag(`--${word}`)],
          'flag with value': [withFlag(`--${word} value`)],
          file: [command],
        }[as]
        const file = as === 'file' && { [`${word}${['.sh', '.mk', '.conf'][at % 3]}`]: program }
        const before = errorsOf({ ...files, ...pipeline([command]) })
        expect(before).toEqual(expect.arrayContaining(errorsOf({ ...files, ...pipeline(lines), ...file })))
      },
    ),
    { numRuns: 60 },
  )
})

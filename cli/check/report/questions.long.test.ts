/** A doubt becomes a question, and no finding that awaits an answer is hidden. */
import { expect, test } from 'vitest'
import type { Doubt } from '../../../engine/check/model/findings/doubt.ts'
import type { Finding } from '../../../engine/check/model/findings/finding.ts'
import { withDoubts } from '../../../engine/check/model/findings/grade.ts'
import type { Report } from '../../../engine/check/model/results/report.ts'
import { reportJson } from '../../../engine/check/report/results/json.ts'
import { outcomeCounts } from '../../../engine/check/report/wording/coverage-wording.ts'
import { deployedLines } from '../../../engine/check/report/wording/deployed-wording.ts'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { deployment } from '../../../tests/helpers/check-fixtures.ts'
import { annotations } from './github.ts'
import { html } from './html/page.ts'
import { junit } from './junit.ts'
import { markdown } from './markdown.ts'
import { sarif } from './sarif.ts'
import { reportText } from './text.ts'

const at = (file: string, line = 1) => ({ file, line, column: 1 })

const doubt = (path: string, about: Doubt['about'] = 'content'): Doubt => ({
  about,
  reason: 'a flag is not understood',
  place: at('deploy.sh', 3),
  question: { text: `How is ${path} deployed?`, config: `confirm: [${path}]`, command: `kubefold check ${path}` },
})

const finding = (file: string, doubts: readonly Doubt[], more = {}): Finding =>
  withDoubts(
    {
      severity: 'error',
      rule: 'invalid-manifest',
      place: at(file),
      message: 'it is wrong',
      cause: { type: 'a' },
      ...more,
    },
    doubts,
  )

const many = (count: number, make: (index: number) => Finding) =>
  Array.from({ length: count }, (_, index) => make(index))

const application = (name: string, findings: readonly Finding[], more = {}) => ({
  name,
  type: 'kustomize',
  path: name,
  nodes: 3,
  objects: [{ object: 'Deployment default/web', place: at('web.yaml'), verdict: 'ready' }],
  findings,
  assumptions: [],
  scenarios: [],
  ...more,
})

const reportOf = (...applications): Report => ({
  files: 1,
  seed: 1,
  applications,
  checks: [],
  findings: [],
  skipped: [],
})
const withFindings = (...findings: readonly Finding[]) => reportOf(application('web', findings))
const textOf = (report: Report, options = {}) =>
  reportText(report, { color: false, readSource: () => undefined, ...options })

test('a question has its reason, its answers and its findings, and the last line counts them', () => {
  const doubts = [doubt('web')]
  expect(textOf(withFindings(finding('a.yaml', doubts), finding('b.yaml', doubts)))).toMatchInlineSnapshot(`
    "Question: How is web deployed?
        Reason: a flag is not understood (deploy.sh:3:1).
        Answer in kubefold.yaml: confirm: [web]
        Or run: kubefold check web
        2 findings await the answer, and may be errors.
    a.yaml:1:1: warning: it is wrong [invalid-manifest]
    b.yaml:1:1: warning: it is wrong [invalid-manifest]

    Checked 1 object from 1 file, and simulated 1 workload on 3 nodes (seed 1).
    Passed: 2 findings await an answer."
  `)
})

test.each([
  ['a pass', [], {}, 'Passed: 1 finding awaits an answer.'],
  ['--verbose', [], { verbose: true }, 'Passed: 1 finding awaits an answer.'],
  ['--strict', [], { exit: 1 }, 'Failed with --strict: 1 finding awaits an answer.'],
  ['a warning', [finding('b.yaml', [], { severity: 'warning' })], {}, 'Passed: 1 warning; 1 finding awaits an answer.'],
  ['an error', [finding('b.yaml', [])], {}, 'Failed: 1 error; 1 finding awaits an answer.'],
])('with %s, the finding and its question appear once', (_name, others, options, verdict) => {
  const text = textOf(withFindings(finding('a.yaml', [doubt('web')]), ...others), options)
  expect(text.match(/^a\.yaml:1:1: warning: it is wrong/gm)).toHaveLength(1)
  expect(text.match(/How is web deployed/g)).toHaveLength(1)
  expect(text.split('\n').at(-1)).toBe(verdict)
})

test('a warning that no answer makes an error awaits none', () => {
  const text = textOf(withFindings(finding('a.yaml', [doubt('web')], { severity: 'warning' })))
  expect(text).toMatch(/^Passed: 1 warning\./m)
  expect(text).toMatch(/^Question: How is web deployed\? Reason: .* confirm: \[web\]$/m)
})

test('a long report has five questions with five findings each, and the rare one comes first', () => {
  const noise = many(150, (index) => finding(`noise-${index}.yaml`, [doubt(`app-${index % 10}`)]))
  const planted = finding('planted.yaml', [doubt('app-0')], { message: 'another mistake' })
  const errors = many(80, (index) =>
    finding(`error-${index}.yaml`, [], { message: `field "${index}" of kind K${index}` }),
  )
  const text = textOf(reportOf(application('a', [...noise, planted]), application('b', errors)))
  const listed = text.match(/^\S+(?=:1:1: warning: (it is wrong|another mistake))/gm)
  expect(listed).toHaveLength(25)
  expect(listed[0]).toBe('planted.yaml')
  expect(text.match(/^Question: /gm)).toHaveLength(5)
  expect(text).toContain('5 more questions, about invalid-manifest (75)')
})

test('files that may not be in use come last, and only their frequent rules are folded', () => {
  const unused = many(60, (index) => finding(`old-${index}.yaml`, [doubt('old'), doubt(`old-${index}`, 'use')]))
  const rare = finding('rare.yaml', [doubt('rare', 'use')], { rule: 'missing-key' })
  const report = withFindings(...unused, rare, finding('used.yaml', [doubt('web')]))
  const listed = textOf(report).match(/^\S+(?=:1:1: warning)/gm)
  expect(listed).toEqual(['used.yaml', ...[0, 1, 2].map((index) => `old-${index}.yaml`)])
  expect(textOf(report)).toContain('3 more questions, about invalid-manifest (2), missing-key (1)')
  expect(textOf(report)).toContain('55 more findings in files that may not be in use: invalid-manifest (55)')
  expect(textOf(report)).toContain('62 findings await an answer')
  expect(textOf(report, { verbose: true }).match(/: warning: /g)).toHaveLength(62)
})

test('a finding whose doubt has no question is still listed', () => {
  const text = textOf(withFindings(finding('a.yaml', [{ about: 'surroundings', reason: 'the cluster may have it' }])))
  expect(text).toMatch(/^Question: .*\n +Reason: the cluster may have it\.\n.*ignore[\s\S]*^a\.yaml:1:1: warning/m)
})

test('JSON lists the questions, the most useful first', () => {
  const gap = { reason: 'it is remote', remedy: 'add --fetch' }
  const report = withFindings(
    finding('a.yaml', [doubt('minor')], { severity: 'warning' }),
    finding('b.yaml', [], { severity: 'note', gap }),
    finding('c.yaml', [doubt('one')]),
    finding('d.yaml', [doubt('two')]),
    finding('e.yaml', [doubt('two')]),
  )
  expect(reportJson(report, 0).questions).toMatchObject([
    {
      text: 'How is two deployed?',
      reasons: [{ reason: 'a flag is not understood', file: 'deploy.sh', line: 3 }],
      config: 'confirm: [two]',
      command: 'kubefold check two',
      awaiting: [3, 4],
    },
    { text: 'How is one deployed?', awaiting: [2] },
    { text: 'What does b.yaml deploy?', remedy: 'add --fetch', notChecked: ['b.yaml'] },
    { text: 'How is minor deployed?', findings: [0], awaiting: [] },
  ])
})

test('every format shows the question of a finding, and its answer', () => {
  const report = withFindings(finding('a.yaml', [doubt('web')]))
  const page = html(report, 0, { readSource: () => undefined, page: '' })
  for (const output of [markdown(report, 0), page, annotations(report).join(), sarif(report, 0), junit(report, 0)])
    for (const part of ['it is wrong', 'How is web deployed?', 'confirm: [web]']) expect(output).toContain(part)
})

test.each([
  ['no finding', deployment()],
  ['a finding', deployment().replace('replicas: 2', 'replicas: -1')],
])('Helmfile is answered once by piping its output, beside %s', async (_name, web) => {
  const files = { 'helmfile.yaml': 'releases: []', 'k8s/web.yaml': web }
  const report = await checkFiles(files, '.', '--static')
  const command = /helmfile --file helmfile\.yaml template \| kubefold check -/g
  expect(textOf(report).match(command)).toHaveLength(1)
  expect(JSON.stringify(reportJson(report, 0).questions).match(command)).toHaveLength(1)
})

test('only an application without doubts is said to be deployed', () => {
  const evidence = { type: 'command', name: 'helm upgrade', place: at('deploy.sh') }
  const report = reportOf(
    application('known', [], { evidence }),
    application('edited', [], { evidence, doubts: [doubt('edited')] }),
    application('chart', [], { evidence: { type: 'chart-defaults' } }),
  )
  expect(deployedLines(report, true)).toEqual([
    'Deployed: known (helm upgrade at deploy.sh:1:1).',
    'Checked, but may be deployed differently: edited (helm upgrade at deploy.sh:1:1; a flag is not understood).',
    'Checked with default values: chart.',
  ])
  expect(textOf(report)).not.toContain('Question: How is edited deployed?')
})

test('a finding that awaits an answer is an error once its path is confirmed', async () => {
  const files = {
    'helmfile.yaml': 'releases: []',
    'a/web.yaml': deployment(),
    'b/api.yaml': deployment({ name: 'api' }),
  }
  files['b/api.yaml'] = files['b/api.yaml'].replace('replicas: 2', 'replicas: -1')
  const check = async (more = {}) => textOf(await checkFiles({ ...files, ...more }, '.', '--static'))
  expect(await check()).toMatch(/^b\/api\.yaml:\d+:\d+: warning: [\s\S]*1 finding awaits an answer/m)
  const config = 'apiVersion: kubefold/v1\nkind: Config\nconfirm: [b]'
  expect(await check({ 'kubefold.yaml': config })).toMatch(/^Failed: 1 error\.$/m)
})

const configWith = (line: string) => ({ 'kubefold.yaml': `apiVersion: kubefold/v1\nkind: Config\n${line}` })

test('a question about the cluster shows the answer that removes its finding, and the one that makes it an error', async () => {
  const pod = '{serviceAccountName: shop-web-sa, containers: [{name: web, image: "nginx:1.27"}]}'
  const files = {
    'account.yaml': 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: shop-web}',
    'web.yaml': `apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: ${pod}`,
  }
  const check = async (more = {}) => textOf(await checkFiles({ ...files, ...more }, 'account.yaml', 'web.yaml'))
  const text = await check()
  expect(text).toContain('Question: Does your cluster have ServiceAccount default/shop-web-sa?')
  const [yes, no] = [...text.matchAll(/: (cluster: \{.*)$/gm)].map(([, line]) => line!)
  const [question] = reportJson(await checkFiles(files, 'account.yaml', 'web.yaml'), 0).questions
  expect(question).toMatchObject({
    config: yes,
    toFail: { condition: expect.stringMatching(/^If it does not/), config: no },
  })
  expect(await check(configWith(yes!))).not.toContain('missing-object')
  expect(await check(configWith(no!))).toMatch(/^Failed: 1 error/m)
})

test('a question without an answer of its own shows the severity that makes its finding an error', () => {
  const guess: Doubt = { about: 'content', reason: 'a guess', question: { text: 'Has kubefold read web correctly?' } }
  const textWith = (one: Doubt) => textOf(reportOf(application('web', [finding('web.yaml', [one])])))
  expect(textWith(guess)).toContain('errors in kubefold.yaml: severity: {invalid-manifest: error}\n')
  expect(textWith(doubt('web'))).not.toContain('severity:')
})

test('an application with a finding that awaits an answer is not said to have passed, except in JSON', () => {
  const report = reportOf(application('web', [finding('web.yaml', [doubt('web')])]), application('db', []))
  expect(textOf(report)).toContain('1 application passed: db.')
  expect(textOf(report, { verbose: true })).toMatch(/^\? web/m)
  expect(outcomeCounts(report.applications)).toBe('1 application passed, 1 awaiting an answer')
  expect(reportJson(report, 0).applications).toMatchObject([{ outcome: 'passed' }, { outcome: 'passed' }])
})

test.each([
  [{}, 'kubefold check examples/app --values FILE'],
  [{ 'helmfile.yaml': 'releases: []' }, 'helmfile --file helmfile.yaml template | kubefold check -'],
])('the question about a chart that gets only its defaults says so, beside %j', async (more, command) => {
  const broken = deployment({ name: 'api' }).replace('replicas: 2', 'replicas: -1')
  const chart = 'helmfile.yaml' in more ? 'charts/app' : 'examples/app'
  const files = {
    ...more,
    'deploy.sh': 'kubectl apply -f web',
    'web/web.yaml': deployment(),
    'kubernetes/api.yaml': broken,
    [`${chart}/Chart.yaml`]: 'apiVersion: v2\nname: app\nversion: 1.0.0',
    [`${chart}/values.yaml`]: '{}',
    [`${chart}/templates/api.yaml`]: broken,
  }
  const { questions } = reportJson(await checkFiles(files, '.', '--static'), 0)
  expect(questions).toContainEqual(
    expect.objectContaining({ text: `Is the chart ${chart} deployed with only its default values?`, command }),
  )
  expect(questions.map(({ text }) => text).join()).toContain('Is the folder kubernetes deployed')
})

test('the list of what passed sets its names apart from its own words', () => {
  const applications = ['a and 1 more', 'b'].map((name) => application(name, [], { environment: 'in-cluster' }))
  expect(textOf(reportOf(...applications))).toContain('in the environment in-cluster: a (with 1 other folder), b.')
})

test('a source that does not build and awaits an answer has no fix that only points to itself', () => {
  const gap = { reason: 'it could not be read or built', remedy: 'correct the error at web.yaml:1:1' }
  expect(textOf(reportOf(application('web', [finding('web.yaml', [doubt('web')], { gap })])))).not.toContain('Fix:')
})

test.each([
  [['.'], true],
  [['.', '--exclude', 'shop'], false],
  [['.', 'charts/shop'], false],
])('a chart that a .gitignore file hides is mentioned: %j, %s', async (args, isMentioned) => {
  const chart = 'apiVersion: v2\nname: shop\nversion: 1.0.0'
  const files = { '.gitignore': 'shop', 'web.yaml': deployment(), 'charts/shop/Chart.yaml': chart }
  const text = textOf(await checkFiles(files, ...args, '--static'))
  expect(text.includes('a .gitignore file hides its folder')).toBe(isMentioned)
})

test.each([
  [
    'an object',
    'envFrom: [{secretRef: {name: db}}]',
    /- Secret default\/db\n +If that is true, in kubefold\.yaml: (.*)$/m,
  ],
  ['the nodes', 'resources: {requests: {cpu: 40}}', /If your nodes differ, in kubefold\.yaml: (.*)$/m],
])('an assumption about %s is asked, and its answer removes it', async (_name, field, asked) => {
  const files = {
    'web.yaml': `apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: web, image: "nginx:1.27", ${field}}]}`,
    'api.yaml': deployment({ name: 'api' }).replace('replicas: 2', 'replicas: -1'),
  }
  const check = async (more = {}) =>
    textOf(await checkFiles({ ...files, ...more }, 'web.yaml', 'api.yaml'), { verbose: true })
  const text = await check()
  expect(text).toMatch(asked)
  const line = asked.exec(text)![1]!.replace('COUNT', '3').replace('CPUS', '64').replace('SIZE', '64Gi')
  const answered = await check(configWith(line))
  expect(answered).toMatch(/^Failed: 1 error/m)
  expect(answered).not.toMatch(/^ {2}(Objects|Nodes)$/m)
})

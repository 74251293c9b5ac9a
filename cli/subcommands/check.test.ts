import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { deployment, service } from '../../tests/helpers/check-fixtures.ts'
import { parseFlags, UsageError } from '../arguments/command.ts'
import { check } from './check.ts'

let folder = ''

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kubefold-check-'))
})

afterEach(() => rmSync(folder, { recursive: true }))

type Files = Readonly<Record<string, string>>

/** Writes the files and checks their folder. */
async function checkFolder(files: Files, ...flags: readonly string[]) {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  try {
    const code = await check.run(parseFlags(check, [folder, ...flags]))
    return { code, text: String(log.mock.calls[0]).replaceAll(`${folder}/`, '') }
  } finally {
    log.mockRestore()
  }
}

const jsonOf = async (files: Files, ...flags: readonly string[]) =>
  JSON.parse((await checkFolder(files, '--json', ...flags)).text)

const NGINX = deployment({ image: 'nginx:1.27' })

const checkOf = (expectation: string, more = '') =>
  `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec:\n  runs: 1\n  expect: [{${expectation}}]\n  ${more}\n---\n`

const config = (text: string) => `apiVersion: kubefold/v1\nkind: Config\n${text}\n`

test('test data is checked only if the folder holds nothing else', async () => {
  const namesIn = async (files: Files) =>
    (await jsonOf(files, '--static')).applications.map(({ name }: { name: string }) => name)
  expect(await namesIn({ 'testdata/web.yaml': NGINX })).toEqual(['testdata'])
  expect(await namesIn({ 'deploy/web.yaml': NGINX })).toEqual(['deploy'])
})

describe('exit codes', () => {
  test('0 for an application that becomes ready, with its assumptions and the offer of kubefold risks', async () => {
    const { code, text } = await checkFolder({ 'web.yaml': deployment(), 'service.yaml': service() })
    expect(code).toBe(0)
    expect(text).toMatch(/Assumed[\s\S]*stand-in/)
    expect(text).toContain('node: kubefold risks ')
  })

  test('1 for an invalid manifest, with its place', async () => {
    const { code, text } = await checkFolder({ 'web.yaml': deployment({ replicas: -1 }) })
    expect(code).toBe(1)
    expect(text).toContain('web.yaml:5:3: error: Deployment default/web: spec.replicas: Invalid value: -1')
  })

  test('1 for a warning only with --strict', async () => {
    const files = { 'web.yaml': deployment({ image: 'nginx' }) }
    expect([(await checkFolder(files)).code, (await checkFolder(files, '--strict')).code]).toEqual([0, 1])
  })

  test('1 for an assumption only with --no-assumptions', async () => {
    expect((await checkFolder({ 'web.yaml': NGINX }, '--no-assumptions')).code).toBe(0)
    expect((await checkFolder({ 'web.yaml': deployment() }, '--no-assumptions')).code).toBe(1)
  })

  test('4 if the time runs out and nothing is wrong', async () => {
    expect((await checkFolder({ 'web.yaml': NGINX }, '--timeout', '1ms')).code).toBe(4)
    expect((await checkFolder({}, '--timeout', '1ms', '--allow-inconclusive')).code).toBe(0)
  })

  test.each([
    ['always: ready', 0, 'held'],
    ['never: pods.size() == 2', 1, 'broken'],
    ['sometimes: pods.size() == 9', 4, 'not reached'],
  ])('a Check with %s exits with %i', async (expectation, exit, verdict) => {
    const report = await jsonOf({ 'a.yaml': checkOf(expectation) + NGINX })
    expect(report).toMatchObject({ exit, checks: [{ expectations: [{ verdict }] }] })
  })
})

describe('usage errors', () => {
  test.each([
    [['--nodes', '0'], '--nodes must be an integer from 1 to 5000, not "0"'],
    [['--timeout', 'soon'], '--timeout must be a duration'],
    [['--runs', 'many'], '--runs must be an integer'],
    [['--scenarios', 'drian'], 'Did you mean "drain"?'],
    [['--scenarios', 'PodDeletoin'], 'Did you mean "PodDeletion"?'],
    [['--scenarios', 'all', '--static'], '--static turns off'],
    [['--lint', 'tidy'], 'there is no lint "tidy"'],
    [['--report', 'a.pdf'], '--report'],
    [['--config', 'none.yaml'], 'it does not exist'],
    [['--nope'], '--nope'],
    [['/no/such/file'], 'there is no file or folder'],
  ])('%j', async (flags, message) => {
    const result = checkFolder({ 'web.yaml': NGINX }, ...flags)
    await expect(result).rejects.toThrow(UsageError)
    await expect(result).rejects.toThrow(message)
  })

  test('finding nothing to check is one', async () => {
    const files = { 'empty.yaml': '# nothing\n', 'compose.yaml': 'services: {web: {image: nginx}}\n' }
    await expect(checkFolder(files)).rejects.toThrow(
      /nothing to check.*\n {2}skipped 2 files that no cluster could accept$/,
    )
  })
})

test('each application gets its own cluster', async () => {
  const overlay = (replicas: number) => `resources: [../base]\nreplicas: [{name: web, count: ${replicas}}]\n`
  const report = await jsonOf({
    'base/web.yaml': NGINX,
    'base/kustomization.yaml': 'resources: [web.yaml]\n',
    'dev/kustomization.yaml': overlay(1),
    'prod/kustomization.yaml': overlay(-1),
  })
  expect(report.applications.map(({ name }: { name: string }) => name)).toEqual(['dev', 'prod'])
  expect(report.findings.filter(({ severity }: { severity: string }) => severity === 'error')).toMatchObject([
    { file: 'prod/kustomization.yaml' },
  ])
})

test('--nodes and kubefold.yaml describe the nodes, and the flag wins', async () => {
  const files = { 'web.yaml': deployment({ container: 'resources: {requests: {cpu: 3}}' }) }
  expect(await jsonOf(files)).toMatchObject({ exit: 0 })
  const described = { 'kubefold.yaml': config('cluster: {nodes: [{count: 5, cpu: 4}]}') }
  expect(await jsonOf(described)).toMatchObject({ exit: 0, nodes: 5 })
  expect(await jsonOf({}, '--nodes', '2')).toMatchObject({ exit: 1, nodes: 2 })
})

test('the files of cluster.existing are not checked as an application', async () => {
  const report = await jsonOf({
    'kubefold.yaml': config('cluster: {existing: [platform]}'),
    'platform/account.yaml': '{apiVersion: v1, kind: ServiceAccount, metadata: {name: app}}',
    'web.yaml': deployment({ pod: 'serviceAccountName: app' }),
  })
  expect(report).toMatchObject({ exit: 0, objects: [{ object: 'Deployment default/web' }] })
})

test.each([
  ['skaffold.yaml', 'apiVersion: skaffold/v4beta6\nkind: Config\nbuild: {artifacts: [{image: frontend}]}\n'],
  ['Tiltfile', "docker_build('frontend', '.')\n"],
])('a bare image name is no error if %s builds it', async (name, text) => {
  expect(await jsonOf({ 'k8s/web.yaml': deployment({ image: 'frontend' }) })).toMatchObject({ exit: 1 })
  expect(await jsonOf({ [name]: text })).toMatchObject({ exit: 0, assumptions: [{ subject: 'frontend' }] })
  expect(await jsonOf({}, '--static')).toMatchObject({ exit: 0 })
})

test('the Config applies to the manifests beside a Check, and to --each', async () => {
  const files = {
    'kubefold.yaml': config('variables: {TAG: "1.27"}\ncluster: {nodes: [{count: 5}]}'),
    'a.yaml': checkOf('always: nodes.size() == 5') + deployment({ image: 'nginx:${TAG}' }),
    '.other/web.yaml': NGINX,
  }
  expect(await jsonOf(files)).toMatchObject({ exit: 0, assumptions: [] })
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  const code = await check.run(parseFlags(check, [join(folder, 'a.yaml'), '--each', join(folder, '.other')]))
  write.mockRestore()
  expect(code).toBe(0)
})

test('--static validates the manifests beside a Check and does not run it', async () => {
  const report = await jsonOf({ 'a.yaml': checkOf('always: ready') + deployment({ replicas: -1 }) }, '--static')
  expect(report).toMatchObject({ exit: 1, checks: [] })
})

test('--report writes each format', async () => {
  const paths = ['sarif', 'xml', 'md', 'json'].map((ending) => join(folder, `.out/report.${ending}`))
  await checkFolder({ 'web.yaml': deployment({ replicas: -1 }) }, '--report', paths.join(','))
  for (const path of paths) expect(readFileSync(path, 'utf8')).toContain('must be greater than or equal to 0')
})

describe('lints', () => {
  const CARELESS = deployment({ image: 'nginx', pod: 'securityContext: {seccompProfile: {type: Unconfined}}' })

  const lintsIn = async (files: Files, ...flags: readonly string[]) =>
    (await jsonOf(files, ...flags)).findings.map(({ lint }: { lint?: string }) => lint).sort()

  test('--strict fails on a host namespace by default', async () => {
    const { code, text } = await checkFolder(
      { 'a.yaml': deployment({ image: 'nginx:1.27', pod: 'hostPID: true' }) },
      '--static',
      '--strict',
    )
    expect([code, text]).toEqual([1, expect.stringContaining('[host-namespace]')])
  })

  test('are turned on and off by flag, Config, Check and annotation', async () => {
    expect(await lintsIn({ 'a.yaml': CARELESS })).toEqual(['latest-tag', 'unconfined-container'])
    expect(await lintsIn({}, '--lint', 'latest-tag=off')).toEqual(['unconfined-container'])
    expect(await lintsIn({}, '--lint', 'all=off,images')).toEqual(['latest-tag', 'no-digest'])
    const annotated = CARELESS.replace(
      '{name: web}',
      '{name: web, annotations: {ignore.kubefold/unconfined-container: agent}}',
    )
    expect(await lintsIn({ 'a.yaml': annotated })).toEqual(['latest-tag'])
    const inCheck = checkOf('always: ready', 'lints: {latest-tag: off}')
    expect(await lintsIn({ 'a.yaml': inCheck + CARELESS })).toEqual(['unconfined-container'])
    expect(await lintsIn({ 'kubefold.yaml': config('lints: {unconfined-container: off}') })).toEqual([])
    expect(await lintsIn({ 'a.yaml': CARELESS })).toEqual(['latest-tag'])
  })

  test('are chosen by the Check that names the manifests', async () => {
    const named = checkOf('always: ready', 'manifests: [web.yaml]\n  lints: {all: off}')
    expect(await lintsIn({ 'web.yaml': CARELESS, 'check.yaml': named })).toEqual([])
  })

  test('can be listed', async () => {
    expect(await checkFolder({}, '--list-lints')).toMatchObject({
      code: 0,
      text: expect.stringMatching(/\* latest-tag/),
    })
  })
})

test('a Check reports the files that it read outside the paths given, and its link names what it contains', async () => {
  const spec = 'spec: { manifests: [../other/web.yaml], runs: 1, expect: [{ always: "size(pods) == 0" }] }'
  const files = {
    'checks/web.yaml': `apiVersion: kubefold/v1\nkind: Check\nmetadata: { name: web }\n${spec}\n`,
    'other/web.yaml':
      'apiVersion: v1\nkind: Pod\nmetadata: { name: web }\nspec: { containers: [{ name: web, image: nginx }] }\n',
  }
  const whole = await checkFolder(files, '--verbose')
  expect(whole.text).toContain('The link contains the objects and files from checks/web.yaml, other/web.yaml')
  expect(whole.text).not.toContain('The Check also read')
  const checkPart = () => check.run(parseFlags(check, [join(folder, 'checks')]))
  await expect(checkPart()).rejects.toThrow('--allow-path')
  mkdirSync(join(folder, '.git'))
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  await checkPart()
  expect(String(log.mock.calls[0])).toMatch(/The Check also read: \S*other\/web.yaml/)
  log.mockRestore()
})

test('a failed report names the Config, which may have raised its error', async () => {
  const { code, text } = await checkFolder(
    { 'a.yaml': deployment({ image: 'nginx:latest' }), 'kubefold.yaml': config('severity: {latest-tag: error}') },
    '--static',
  )
  expect(code).toBe(1)
  expect(text).toMatch(/^Configured by \S*kubefold\.yaml\.$/m)
})

describe('advice', () => {
  const LATEST = { 'a.yaml': deployment({ image: 'nginx:latest' }) }

  test.each([
    ['by default', false, '', []],
    ['with another lint', false, '', ['--lint', 'no-digest']],
    ['with --verbose', true, '', ['--verbose']],
    ['with --strict', true, '', ['--strict']],
    ['with its lint', true, '', ['--lint', 'latest-tag']],
    ['with its group in the Config', true, 'lints: {images: on}', []],
    ['with a severity', true, 'severity: {latest-tag: warning}', []],
    ['as an error', true, 'severity: {latest-tag: error}', []],
  ])('%s, it is shown in full: %s', async (_name, isFull, settings, flags) => {
    const reports = [join(folder, 'out.md'), join(folder, 'out.html')]
    const files = { ...LATEST, 'kubefold.yaml': config(settings) }
    const { text } = await checkFolder(files, '--static', '--report', reports.join(), ...flags)
    expect(/: (warning|error): .*\[latest-tag\]/.test(text)).toBe(isFull)
    for (const output of [text, ...reports.map((file) => readFileSync(file, 'utf8'))]) {
      expect(/kubefold explain latest-tag|^Advice: .*\[latest-tag\]/m.test(output)).toBe(!isFull)
      expect(output.includes('1 piece of advice')).toBe(!isFull || flags.includes('--verbose'))
    }
  })

  test('it is a warning for JSON and --strict', async () => {
    expect(await jsonOf(LATEST, '--static', '--strict')).toMatchObject({ exit: 1, counts: { warnings: 1 } })
  })
})

/** `kubefold why` on dumps. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { DUMP_SIZE } from '#shared/files/dump-sources.ts'
import { cluster } from '../../engine/index.ts'
import { formatYaml } from '../../engine/std/yaml.ts'
import { dumpText, objectsOf } from '../../tests/diagnosis/dumps.ts'
import { server, service } from '../../tests/diagnosis/real-faults.ts'
import { CRASHING, podSpec, READY, workload } from '../../tests/diagnosis/real-workloads.ts'
import { runCommand } from '../../tests/helpers/run-command.ts'
import { why } from './why.ts'

const home = mkdtempSync(join(tmpdir(), 'kubefold-why-'))

afterAll(() => rmSync(home, { recursive: true }))

function write(name, text) {
  const path = join(home, name)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, text)
  return path
}

const simulated = cluster({ nodes: 1 })
simulated.run('kubectl create deployment web --image=nginx')
simulated.run("kubectl create deployment api --image=busybox --replicas=3 -- sh -c 'exit 3'")
simulated.run('sleep 90')
const OBJECTS = objectsOf(simulated.world())
const ofKind = (kind) => OBJECTS.filter((one) => one.kind === kind && one.metadata.namespace === 'default')
const DUMP = write('all.json', dumpText(OBJECTS))

async function jsonOf(...argv) {
  const { code, text } = await runCommand(why, ...argv, '--format=json')
  return { code, ...JSON.parse(text) }
}

test('it gives one entry for the replicas that fail alike, with its duration, the field and a suggestion', async () => {
  const { code, text } = await runCommand(why, '--dump', DUMP)
  expect(code).toBe(1)
  expect(text).toMatch(/^1\. Deployment `api` in the namespace `default`, for at least \d+s: /)
  expect(text).toMatch(
    /exit code 3.*How it shows:.*See for yourself:.*`spec\.template.*Suggestion \(not tried\):.*Found 1 problem\./s,
  )
  expect(await jsonOf('--dump', DUMP)).toMatchObject({
    verdict: 'problem',
    problems: [
      {
        cause: 'container-crashes',
        object: { kind: 'Deployment', namespace: 'default', name: 'api' },
        group: 1,
        since: expect.stringMatching(/^2026-.*Z$/),
        affected: [{ kind: 'Deployment', name: 'api' }],
      },
    ],
  })
})

test('what is not failing now has its suggestion if the question names it', async () => {
  const [pod] = ofKind('Pod').filter(({ metadata }) => metadata.labels.app === 'web')
  const containers = [{ ...pod.spec.containers[0], ports: [{ containerPort: 80 }] }]
  const spec = { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 8080 }] }
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'web', namespace: 'default' }, spec }
  const dump = write('remark.json', dumpText([{ ...pod, spec: { ...pod.spec, containers } }, service]))
  const { text } = await runCommand(why, 'service/web', '--dump', dump)
  expect(text).toMatch(/Not failing now.*8080.*\n {4}Suggestion \(not tried\): /s)
})

test.each([
  [['deployment/web'], 0],
  [['deploy', 'api'], 1],
  [['api'], 1],
  [['pods', '-n', 'default'], 1],
  [['-n', 'kube-system'], 4],
  [['ingress/shop', '-n', 'default'], 4],
])('the question %s ends with the exit code %d', async (words, code) => {
  expect((await runCommand(why, ...words, '--dump', DUMP)).code).toBe(code)
})

test('YAML with a byte order mark and CRLF gives the same answer, and so do several lists in one file', async () => {
  const yaml = formatYaml({ apiVersion: 'v1', kind: 'List', items: OBJECTS })
  const lists = ['Deployment', 'ReplicaSet', 'Pod', 'Event'].map((kind) =>
    JSON.stringify(JSON.parse(dumpText(ofKind(kind))), null, 4),
  )
  const { problems } = await jsonOf('--dump', DUMP)
  for (const path of [
    write('all.yaml', `\ufeff${yaml.replaceAll('\n', '\r\n')}`),
    write('lists.json', lists.join('\n')),
  ])
    expect((await jsonOf('--dump', path)).problems).toEqual(problems)
})

test('a folder of cluster-info dump has typed lists, empty lists, and logs that are read on request', async () => {
  const list = (kind, apiVersion) =>
    JSON.stringify({
      kind: `${kind}List`,
      apiVersion,
      items: ofKind(kind).map(({ kind: _, apiVersion: __, ...item }) => item),
    })
  write('info/default/pods.json', list('Pod', 'v1'))
  write('info/default/daemonsets.json', list('DaemonSet', 'apps/v1'))
  const { name } = ofKind('Pod')[0].metadata
  const section = `logs for container busybox of pod default/${name} ====\n`
  write(`info/default/${name}/logs.txt`, `==== START ${section}fatal: \u001b[2Jno token=abcdef123\n==== END ${section}`)
  const argv = ['--dump', join(home, 'info'), '-n', 'default']
  const { unread, problems } = await jsonOf(...argv)
  expect(unread.map(({ resource }) => resource)).toContain('deployments.apps')
  expect(unread.map(({ resource }) => resource)).not.toContain('daemonsets.apps')
  expect(JSON.stringify(problems)).not.toContain('fatal')
  const { text } = await runCommand(why, ...argv, '--logs')
  expect(text).toMatch(/fatal:\s+\\u001b\[2Jno\s+token=\*\*\*/)
  expect(text).not.toMatch(/abcdef123|\p{Cc}\[2J/u)
})

const pod = ofKind('Pod')[0]

test.each([
  ['JSON', (list) => `${JSON.stringify(list, null, 4)}\n`, ''],
  ['YAML', formatYaml, '---\n'],
])('the standard output of cluster-info dump has logs between its lists: %s', async (format, print, separator) => {
  const list = (kind) => print(JSON.parse(dumpText(ofKind(kind))))
  const section = `logs for container busybox of pod default/${pod.metadata.name} ====\n`
  const log = '{\n}\n==== END logs of the night\0\nfatal: no token=abcdef123'
  const lists = [list('ReplicaSet'), `${list('Pod')}==== START ${section}${log}==== END ${section}`, list('Deployment')]
  const dump = write(`${format}/dump.txt`, lists.join(separator))
  const { problems } = await jsonOf('--dump', dump)
  expect(problems).toMatchObject([{ cause: 'container-crashes', object: { kind: 'Deployment', name: 'api' } }])
  expect(JSON.stringify(problems)).not.toContain('fatal')
  expect((await runCommand(why, '--dump', dump, '--logs')).text).toMatch(/fatal:\s+no\s+token=\*\*\*/)
})

test.each([
  ['cut.json', dumpText(OBJECTS).slice(0, 500), /cut\.json is not valid JSON, and may have been cut off/],
  ['cut.yaml', 'kind: [', /cut\.yaml is not valid YAML/],
  ['empty.json', '', /empty\.json has no Kubernetes objects/],
  ['manifest.yaml', 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n', /is no dump\. Use `kubefold check`/],
  [
    'type.json',
    dumpText([{ ...pod, status: { containerStatuses: 'none' } }]),
    /type\.json: Pod ".*" has a field of the wrong type/,
  ],
  [
    'deep.json',
    `{"apiVersion":"example.com/v1","kind":"Tree","metadata":{"name":"a"},"status":${'['.repeat(9000)}${']'.repeat(9000)}}`,
    /Tree "a" is nested too deeply/,
  ],
  ['spec.json', dumpText([{ ...pod, spec: undefined }]), /has no spec\.containers/],
])('%s is refused with its cause', async (name, text, message) => {
  await expect(runCommand(why, '--dump', write(name, text))).rejects.toThrow(message)
})

test('a dump beyond the limit is refused by its size', async () => {
  const path = write('large/huge.json', '')
  truncateSync(path, DUMP_SIZE.max + 1)
  for (const dump of [path, dirname(path)])
    await expect(runCommand(why, '--dump', dump)).rejects.toThrow('larger than 256 MiB')
})

test.each([
  [['deployment/wbe', '-n', 'default'], /no Deployment .*`wbe`.*`web`/],
  [['-n', 'defualt'], /no namespace `defualt`\. Did you mean `default`/],
  [['-n', 'Shop'], /"Shop" is not a valid name/],
  [['http://web'], /do not answer this question/],
  [['--context', 'prod'], /--dump cannot be combined with --context/],
  [['-n', 'a', '-A'], /cannot be combined/],
  [['--format', 'xml'], /must be text or json/],
])('%s is a usage error', async (words, message) => {
  await expect(runCommand(why, ...words, '--dump', DUMP)).rejects.toThrow(message)
})

test('a termination message is masked like a log', async () => {
  const terminated = { exitCode: 3, reason: 'Error', message: 'fatal: no login with password=abcdef123' }
  const state = { waiting: { reason: 'CrashLoopBackOff' } }
  const containerStatuses = [{ ...pod.status.containerStatuses[0], state, lastState: { terminated } }]
  const path = write('message.json', dumpText([{ ...pod, status: { ...pod.status, containerStatuses } }]))
  const answer = JSON.stringify(await jsonOf('--dump', path))
  expect(answer).toContain('no login with password=***')
  expect(answer).not.toContain('abcdef123')
})

test('text from the cluster cannot act on a terminal or a CI runner', async () => {
  const conditions = [{ type: 'Failed', status: 'True', reason: 'Broken', message: '##[error]forged' }]
  const metadata = { name: 'daily', namespace: 'default' }
  const backup = { apiVersion: 'example.com/v1', kind: 'Backup\u001b[2J', metadata, status: { conditions } }
  const { text } = await runCommand(why, 'daily', '--dump', write('control.json', dumpText([backup])))
  expect(text).toContain('forged')
  expect(text).not.toMatch(/##\[|\p{Cc}\[2J/u)
})

test('a log whose sections never end is read in one pass', async () => {
  write('endless/pods.json', dumpText([pod]))
  const start = `==== START logs for container busybox of pod default/${pod.metadata.name} ====\n`
  write('endless/logs.txt', `${start.repeat(100_000)}fatal: cut off`)
  expect(JSON.stringify(await jsonOf('--dump', join(home, 'endless'), '--logs'))).toContain('fatal: cut off')
})

test('a bundle is read at any depth, and a damaged file in it rules out an all-clear', async () => {
  write(`bundle/${'folder/'.repeat(9)}all.json`, dumpText(OBJECTS))
  write('bundle/version.yaml', 'apiVersion: troubleshoot.sh/v1beta2\nkind: SupportBundle\n')
  const argv = ['deployment/web', '-n', 'default', '--dump', join(home, 'bundle')]
  expect(await runCommand(why, ...argv)).toMatchObject({
    code: 0,
    errors: expect.stringMatching(/skipped 1 file.*version/),
  })
  write('bundle/cut.json', dumpText(OBJECTS).slice(0, 99))
  expect((await runCommand(why, ...argv)).errors).toContain('bundle/cut.json is not valid JSON')
  expect(await jsonOf(...argv)).toMatchObject({ code: 4, unread: [{ resource: 'files', name: 'bundle/cut.json' }] })
})

test('one note counts foreign files, links and hidden folders', async () => {
  symlinkSync(write('linked/.all.json', dumpText(OBJECTS)), join(home, 'linked/latest.json'))
  write('linked/.cache/old.json', '{')
  write('linked/notes.md', 'Saved on Monday.')
  expect((await runCommand(why, '--dump', join(home, 'linked'))).errors).toContain(
    'skipped 1 file without objects of a cluster: notes.md, and 2 links or hidden paths, such as .cache',
  )
})

function rolloutDump(name, metadata = {}) {
  const settings = (secret) => ({
    env: [
      { name: 'DB_PASSWORD', value: secret },
      { name: 'OPTIONS', value: `-Ddb.password=${secret}` },
    ],
  })
  const revisions = [
    { spec: podSpec({ image: 'cart:1', ...settings('old-hunter2') }), pods: [READY] },
    { spec: podSpec({ image: 'cart:2', ...settings('new-hunter2') }), pods: [CRASHING] },
  ]
  return write(name, dumpText(workload('Deployment', revisions, { metadata })))
}

test('a crash after a rollout shows what has changed, without credentials, and the way back', async () => {
  const dump = rolloutDump('rollout.json')
  const { text } = await runCommand(why, '--dump', dump)
  expect(text).toMatch(
    /`cart:1` → `cart:2`.*DB_PASSWORD.*kubectl rollout undo deployment\/web -n shop --to-revision=1/s,
  )
  const { problems } = await jsonOf('--dump', dump)
  expect(problems[0].changes.fields).toHaveLength(3)
  expect(text + JSON.stringify(problems)).not.toContain('hunter2')
})

test('the advice about a Helm release goes to Helm', async () => {
  const dump = rolloutDump('release.json', { annotations: { 'meta.helm.sh/release-name': 'tea' } })
  const { text } = await runCommand(why, '--dump', dump)
  expect(text).toMatch(/Helm\s+release\s+`tea`.*helm rollback tea/s)
  expect((await jsonOf('--dump', dump)).problems).toMatchObject([{ manager: { tool: 'helm' }, changes: { undo: [] } }])
})

test('a fix that was tried on a copy follows the answer', async () => {
  const dump = write('selector.json', dumpText([...server(), service('wbe')]))
  const { code, text } = await runCommand(why, '--dump', dump)
  expect(code).toBe(1)
  expect(text).toMatch(/Found 1 problem\..*tried on a copy.*\n {2}kubectl patch service\/web -n shop /s)
  const { problems } = await jsonOf('--dump', dump)
  expect(problems[0].triedOnCopy.commands).toEqual([expect.stringContaining('{"app":"web"}')])
})

/** Pins what version 0.1.0 offered to programs: library exports, commands, flags, exit codes and JSON fields. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { findConfig } from '../../cli/check/find-config.ts'
import { diskFiles } from '../../cli/disk/files.ts'
import * as library from '../../engine/index.ts'
import { checkOn } from '../../engine/library/check.ts'

const { cluster, clusterFrom, hashWorld, loadWorld, saveWorld, hours, minutes, seconds } = library

const expectFields = (value: object, names: string): void =>
  expect(Object.keys(value)).toEqual(expect.arrayContaining(names.split(' ')))

describe('the library', () => {
  test('exports', () => {
    expectFields(library, 'cluster clusterFrom hashWorld loadWorld saveWorld hours minutes seconds')
    expect([hours(1), minutes(1), seconds(1)]).toEqual([3_600_000, 60_000, 1000])
  })

  test('the exports for controllers, and the report of explore', () => {
    expectFields(library, 'defineController explore isApiError setControllerReference addFinalizer removeFinalizer')
    const controllers = [library.defineController({ name: 'mine', for: 'secrets', reconcile: () => ({ error: 'no' }) })]
    const report = library.explore({ controllers, steps: { a: ({ run }) => run('kubectl create secret generic a') } })
    expectFields(report, 'ok runs isExhaustive comparisons faults invariants failures text')
    expectFields(report.failures[0]!, 'kind problems plan timeline')
  })

  test('the methods of a cluster', () => {
    const { run, settle, get, list, fork, world } = cluster()
    expect(run('kubectl create deployment web --image=nginx --replicas=3')).toEqual({
      out: 'deployment.apps/web created\n',
      err: '',
      code: 0,
    })
    settle(minutes(2))
    expect(get<{ status: { readyReplicas: number } }>('deployments.apps', 'default/web')?.status.readyReplicas).toBe(3)
    expect(get('pods', 'default/none')).toBeUndefined()
    expect(list('pods', 'default')).toHaveLength(3)
    expect([run('kubectl get pod none').code, fork().run('sleep 9999').code]).toEqual([1, 124])
    const crashed = fork()
    crashed.act({ type: 'machine/crashed', machine: 'node-1' })
    crashed.advance(minutes(2))
    expect(crashed.run('kubectl get nodes').out).toContain('NotReady')
    expect(run('kubectl get nodes').out).not.toContain('NotReady')
    const loaded = loadWorld(saveWorld(world())) as library.World
    expect(hashWorld(loaded)).toBe(hashWorld(world()))
    expect(clusterFrom(loaded).list('pods', 'default')).toHaveLength(3)
    expect(loadWorld('x')).toBeTypeOf('string')
  })

  test('the options of a cluster', () => {
    const { list, run, world } = cluster({ nodes: 1, seed: 5, files: { 'a.txt': 'hi' } })
    expect([list('nodes').length, run('cat a.txt').out, world().seed]).toEqual([1, 'hi', 5])
    expect(cluster({ nodes: 1, controlPlanes: 1, version: 'v1.35.7' }).run('kubectl get nodes').out).toContain(
      'v1.35.7',
    )
    expect(cluster({ bare: true, nodes: 1 }).run('kubectl get nodes').code).not.toBe(0)
    expect(cluster({ cloud: true, nodes: 1 }).list('nodes')).toHaveLength(1)
  })
})

const web = (image: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: c, image: "${image}"}]}
`

const BROKEN_CHECK = `---
apiVersion: kubefold/v1
kind: Check
metadata: {name: c}
spec:
  faults: {kinds: [PodDeletion]}
  expect:
  - always: pods.labelled('app=web').ready().size() >= 1
`

describe('the command', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-api-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  const FILES = {
    good: web('nginx:1.27'),
    latest: web('nginx:latest'),
    bad: web('no-such-image:1'),
    broken: web('nginx:1.27') + BROKEN_CHECK,
  }
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, `${name}.yaml`), text)
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8')
  const bin = join(import.meta.dirname, '../../cli/bin/kubefold.js')
  const kubefold = (args: string | string[], input = '') =>
    spawnSync(process.execPath, [bin, ...(Array.isArray(args) ? args : args.split(' '))], {
      cwd: folder,
      input,
      encoding: 'utf8',
    })

  test.each([
    ['check', 'nodes seed timeout runs each report page lint list-lints strict allow-inconclusive json'],
    ['explore', 'runs only list page json preset seed'],
    ['serve', 'port write-kubeconfig token-auth-file speed preset seed'],
    ['shell', 'speed preset seed'],
  ])('the flags of %s', (command, flags) => {
    expect(kubefold(`${command} --help`).stdout.match(/(?<=--)[\w-]+/g)).toEqual(
      expect.arrayContaining(flags.split(' ')),
    )
  })

  test.each([
    ['--help', 0],
    ['nothing', 2],
    ['check missing', 2],
    ['check --nothing', 2],
    ['check good.yaml --timeout 1ms', 4],
    ['check good.yaml --timeout 1ms --allow-inconclusive', 0],
  ])('%s exits with %d', (args, code) => expect(kubefold(args).status).toBe(code))

  test('the JSON of a passed check, which the library also returns', () => {
    const json = JSON.parse(kubefold('check - --json --nodes 2 --seed 4 --timeout 5m', FILES.good).stdout)
    expect(json).toMatchObject({ exit: 0, files: 1, nodes: 2, seed: 4 })
    expectFields(json, 'readyAfterSeconds objects checks findings')
    expectFields(json.objects[0], 'object file line column verdict')
    expect(library.check(FILES.good, { nodes: 2, seed: 4, timeout: '5m' })).toEqual(json)
  })

  test('the reports of a failed check', () => {
    expect(kubefold('check bad.yaml --report r.json,r.sarif,r.xml,r.md').status).toBe(1)
    const json = JSON.parse(read('r.json'))
    expect(json).toMatchObject({ readyAfterSeconds: null, objects: [{ verdict: 'not ready' }] })
    expectFields(json.findings[0], 'file line column severity message object because')
    expect(JSON.parse(read('r.sarif')).version).toBe('2.1.0')
    expect(read('r.xml')).toContain('<failure')
    expect(read('r.md')).toMatch(/^### /)
  })

  test('the JSON of a broken Check, which the library also returns', () => {
    const path = join(folder, 'broken.yaml')
    const page = 'http://127.0.0.1:1/p/'
    const { status, stdout } = kubefold(['check', path, '--json', '--runs', '20', '--page', page])
    const json = JSON.parse(stdout)
    expect([status, json.checks[0].expectations[0].verdict]).toEqual([1, 'broken'])
    expectFields(json.checks[0], 'name file line column runs expectations')
    expectFields(json.checks[0].expectations[0], 'says verdict')
    expect(stdout).toContain(`${page}#s=`)
    expect(checkOn({ files: diskFiles, findConfig }, { paths: [path] }, { runs: 20, page })).toEqual(json)
  })

  test('lints', () => {
    const { status, stdout } = kubefold('check latest.yaml --lint latest-tag --strict --json')
    expect(status).toBe(1)
    expect(JSON.parse(stdout).findings).toContainEqual(expect.objectContaining({ lint: 'latest-tag' }))
  })

  test('the JSON of explore', () => {
    expectFields(JSON.parse(kubefold('explore --list --json').stdout)[0], 'kind sentence because')
    const json = JSON.parse(kubefold('explore --runs 2 --only revision --preset one-node --seed 2 --json').stdout)
    expect(json).toMatchObject({ preset: 'one-node', seed: 2, runs: 2, found: null })
    expectFields(json, 'facts seconds runsPerSecond reached')
  })

  test('shell scripts', () => {
    const script = '# remark\nkubectl run a --image=nginx\n+30s\nsleep 999\n^C\nkubectl get pods\n'
    expect(kubefold('shell --preset one-node --seed 2 --speed 2', script).stdout).toMatch(/1\/1 +Running/)
  })
})

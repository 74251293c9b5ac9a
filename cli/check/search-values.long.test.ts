/** `--search-values` on the command line: the printed commands, the report formats, shards and the Job. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { runCommand } from '../../tests/helpers/run-command.ts'
import { check } from '../subcommands/check.ts'
import { merge } from '../subcommands/merge.ts'

const folder = mkdtempSync(join(tmpdir(), 'kubefold-search-'))
afterAll(() => rmSync(folder, { recursive: true }))

function written(name: string, text: string): string {
  mkdirSync(dirname(join(folder, name)), { recursive: true })
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

const chart = dirname(written("it's web/Chart.yaml", 'apiVersion: v2\nname: web\nversion: 1.0.0\n'))
written("it's web/values.yaml", '{"a.b,<c>": false, tls: false, worker: false, name: http}')
written(
  "it's web/templates/service.yaml",
  `apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  ports:
  - {name: http, port: 80}
  {{- if index .Values "a.b,<c>" }}
  - {name: {{ .Values.name }}, port: 90}
  {{- end }}
  {{- if .Values.tls }}
  - {name: metrics, port: 443}
  {{- end }}
  {{- if false }}{{ end }}
{{- if .Values.worker }}
---
{apiVersion: v1, kind: Pod, metadata: {name: worker}, spec: {containers: [{name: a, image: 'nginx:1.27'}]}}
{{- end }}`,
)
const SEARCH = [chart, '--values', written('my values.yaml', 'name: metrics'), '--search-values', '--jobs=1']

const wordsOf = (command: string) =>
  execFileSync('sh', ['-c', `printf '%s\\n' ${command}`], { encoding: 'utf8' })
    .trimEnd()
    .split('\n')

const identityOf = ({ rule, object, message, file, line }) => ({ rule, object, message, file, line })

test('the printed command reproduces the finding', async () => {
  const { findings } = JSON.parse((await runCommand(check, ...SEARCH, '--namespace=shop', '--json')).text)
  const { helm, kubefold } = findings[0].trigger.commands
  const again = JSON.parse((await runCommand(check, ...wordsOf(kubefold).slice(2), '--json')).text)
  expect(again.findings.map(identityOf)).toEqual(findings.map(identityOf))
  expect(wordsOf(helm)).toEqual([
    ...['helm', 'template', 'web', chart, '--namespace', 'shop', '--values', SEARCH[2]],
    ...['--set', 'a\\.b\\,<c>=true', '--set', 'tls=true'],
  ])
})

test('every format has the counts, and escapes the command', async () => {
  const paths = ['md', 'html', 'xml'].map((ending) => join(folder, `report.${ending}`))
  const { code, text } = await runCommand(check, ...SEARCH, '--verbose', `--report=${paths}`)
  const reports = paths.map((path) => readFileSync(path, 'utf8'))
  expect(code).toBe(1)
  expect(text).toMatch(/not reached\n.*service\.yaml: 13\n/)
  for (const report of [text, ...reports])
    expect(report).toMatch(/\d+ candidates, 0 refused, 1 simulated; reached 7 of 8 template branches/)
  for (const report of reports) expect(report).toMatch(/--set 'a\\\.b\\,&lt;c/)
})

test('a suggestion is shown apart, and fails neither with --strict nor with a configured severity', async () => {
  const unsure = dirname(written('unsure/Chart.yaml', 'apiVersion: v2\nname: web\nversion: 1.0.0\n'))
  written('unsure/values.yaml', 'ports: [{port: 80}]')
  const spec = 'spec: { {{ with .Values.ports }}ports: {{ toJson . }}{{ end }} }'
  written('unsure/templates/a.yaml', `apiVersion: v1\nkind: Service\nmetadata: {name: a}\n${spec}`)
  const config = written('unsure-config/kubefold.yaml', 'severity: {invalid-manifest: error}')
  const paths = ['md', 'html', 'json'].map((ending) => join(folder, `unsure.${ending}`))
  const flags = ['--search-values', '--jobs=1', '--strict', `--config=${config}`, `--report=${paths}`]
  const { code, text } = await runCommand(check, unsure, ...flags)
  const [markdown, html, json] = paths.map((path) => readFileSync(path, 'utf8'))
  expect(code).toBe(0)
  for (const report of [text, markdown, html])
    expect(report.match(/never fail the run|Required value/g)).toEqual(['never fail the run', 'Required value'])
  expect(JSON.parse(json).findings).toMatchObject([
    { severity: 'note', suggestion: true, trigger: { settings: [{ provenance: 'removal' }] } },
  ])
})

test('merged shards give the report of the whole search', async () => {
  const shards = []
  for (const index of [1, 2, 3])
    shards.push(written(`${index}.json`, (await runCommand(check, ...SEARCH, `--shard=${index}/3`)).text))
  expect(await runCommand(merge, ...shards, '--json')).toEqual(await runCommand(check, ...SEARCH, '--json'))
})

test('the Pods of the Job run the shards', async () => {
  const write = vi.spyOn(process.stdout, 'write').mockImplementation(() => true)
  await runCommand(check, ...SEARCH, '--runs=4', '--emit-job', '--shards=2', '--json')
  const { command } = JSON.parse(String(write.mock.calls[0]![0])).spec.template.spec.containers[0]
  write.mockRestore()
  vi.stubEnv('JOB_COMPLETION_INDEX', '1')
  const inPod = await runCommand(check, ...command.slice(2))
  vi.unstubAllEnvs()
  expect(inPod).toEqual(await runCommand(check, ...SEARCH, '--runs=4', '--shard=2/2'))
})

test('the Job refuses --fetch, because its Pods would not fetch', async () => {
  await expect(runCommand(check, ...SEARCH, '--emit-job', '--fetch')).rejects.toThrow(/kubefold fetch --cache/)
})

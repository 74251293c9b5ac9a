/** Where a workload has several outages, `kubefold check` reports the longest. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { check as checkCommand } from '../../cli/subcommands/check.ts'
import { check } from '../../engine/index.ts'
import { runCommand } from '../helpers/run-command.ts'
import { manifestFile, revisions, server, service } from './check-fixtures.ts'

const NO_LINTS = { lints: { all: false } }

const recreated = (name, secondsUntilReady, image) =>
  server(name, { image, secondsUntilReady, strategy: { type: 'Recreate' } })

const secondsOf = ({ outages }) => outages.map(({ fromSeconds, untilSeconds }) => untilSeconds - fromSeconds)

// The Service `brief` has an endpoint as soon as the new Pod runs, and `long` only when it is ready.
const BRIEF = service('brief', 'web', { publishNotReadyAddresses: true })
const LONG = service('long', 'web')

describe.each([
  ['first', [LONG, BRIEF]],
  ['last', [BRIEF, LONG]],
])('a change that interrupts two Services of a workload, the longer one listed %s', (_, services) => {
  function checkChange() {
    const before = [recreated('web', 30, 'nginx:1.27'), ...services]
    const after = [recreated('web', 30, 'nginx:1.28'), ...services]
    return check(revisions(before, after), { base: 'old', ...NO_LINTS })
  }

  test('the finding is about the longest outage, and mentions the other', () => {
    const { findings } = checkChange()
    expect(findings).toHaveLength(1)
    expect(findings[0].message).toMatch(/^Service default\/long is unavailable for 3\d(\.\d)?s /)
    expect(findings[0].because).toContain('Also unavailable: Service default/brief.')
  })

  test('the replica counts show the longest outage', () => {
    const [series] = checkChange().applications[0].change.availability
    expect(secondsOf(series)).toHaveLength(1)
    expect(secondsOf(series)[0]).toBeGreaterThan(30)
  })
})

/** Runs the command in a folder with these files, and returns the workloads that have a chart in the HTML report, in order. */
async function chartedWorkloads(files, flagsFor) {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-outages-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  const report = join(folder, 'report.html')
  await runCommand(checkCommand, ...flagsFor(folder), '--jobs=1', '--report', report)
  const charts = readFileSync(report, 'utf8').matchAll(/Replicas of Deployment default\/(\w+)/g)
  return [...new Set([...charts].map(([, name]) => name))]
}

describe('a scenario that interrupts a workload in only one of its runs', () => {
  // Each workload has a node to itself, so it has an outage when that node is lost, and none when the other is.
  const onNode = (name, node) => [server(name, { nodeSelector: { 'kubernetes.io/hostname': node } }), service(name)]
  const objects = [...onNode('api', 'node-1'), ...onNode('web', 'node-2')]

  test('the result has the longest outage', () => {
    const [{ workloads }] = check(objects, { nodes: 2, scenarios: ['node-loss'], ...NO_LINTS }).scenarios
    expect(workloads.map(({ outageSeconds }) => outageSeconds)).toEqual([900, 900])
  })

  test('the chart shows the run with the longest outage', async () => {
    const flagsFor = (folder) => [folder, '--nodes=2', '--scenarios=node-loss']
    expect(await chartedWorkloads({ 'app.yaml': manifestFile(objects) }, flagsFor)).toEqual(['api', 'web'])
  })
})

test('the chart of the longest outage comes first', async () => {
  const withImage = (image) =>
    Object.entries({ a: 20, b: 60, c: 40 }).flatMap(([name, delay]) => [recreated(name, delay, image), service(name)])
  const { files } = revisions(withImage('nginx:1.27'), withImage('nginx:1.28'))
  const flagsFor = (folder) => [join(folder, 'new'), '--base', join(folder, 'old')]
  expect(await chartedWorkloads(files, flagsFor)).toEqual(['b', 'c', 'a'])
})

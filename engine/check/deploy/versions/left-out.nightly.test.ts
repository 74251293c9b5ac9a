/** What the simulation leaves out of a manifest causes no risk and breaks no Check. Other mistakes of the same workload still do. */
import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { check } from '../../../library/check.ts'
import { findRisks } from '../../../library/risks.ts'
import { web } from '../../checks/playback/story/fixtures.ts'
import { NEWEST_MINOR } from '../../model/versions/kubernetes-version.ts'

const NEWER_NODE = {
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: 'a' },
  status: { nodeInfo: { kubeletVersion: `v1.${NEWEST_MINOR + 2}.1` } },
}
const NEW_ACTION = { madeUpAction: { port: 80 } }
const PROBE = { httpGet: { port: 80 } }
const PRE_STOP = { preStop: { sleep: { seconds: 5 } } }

/** A dump of a cluster that is newer than any known version, with a Deployment `web` and its Service. */
function dumpOf(container: object, replicas = 2): string {
  const items = [NEWER_NODE, ...web({ replicas, container })].map((object) => ({
    status: {},
    ...object,
    metadata: { ...object.metadata, uid: `uid-${object.kind}`, resourceVersion: '7' },
  }))
  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
}

describe('risks', () => {
  const risksOf = (container: object) => findRisks({ files: { 'dump.json': dumpOf(container) } }, { all: true })
  const typesOf = (container: object): readonly string[] => risksOf(container).risks.map(({ type }) => type)

  test('probes and hooks that are missing are risks', { timeout: 120_000 }, () =>
    expect(typesOf({})).toEqual(expect.arrayContaining(['no-readiness-probe', 'no-pre-stop'])),
  )

  test('those that are left out are reported as not tested', { timeout: 120_000 }, () => {
    const report = risksOf({
      readinessProbe: NEW_ACTION,
      livenessProbe: NEW_ACTION,
      lifecycle: { preStop: NEW_ACTION },
    })
    expect(report.risks.map(({ type }) => type).toSorted()).toEqual(['no-budget', 'replicas-on-one-node'])
    expect(JSON.stringify(report.table)).toContain('madeUpAction of Deployment default/web was left out')
  })

  test('a hook that is left out does not excuse a missing probe', { timeout: 120_000 }, () => {
    const types = typesOf({ lifecycle: { preStop: NEW_ACTION } })
    expect(types).toContain('no-readiness-probe')
    expect(types).not.toContain('no-pre-stop')
  })
})

describe('a Check', () => {
  const ROLLOUT = {
    traffic: [{ name: 'users', url: 'http://web/', rate: '100/s' }],
    steps: [{ run: 'kubectl rollout restart deploy/web' }],
    expect: [{ always: "failedRequests('users') == 0" }],
  }
  const SLOW_ROLLOUT = { ...ROLLOUT, images: [{ match: 'registry.example/web', startup: '20s' }] }

  function resultOf(spec: object, dump: string) {
    const document = {
      apiVersion: 'kubefold/v1',
      kind: 'Check',
      metadata: { name: 'a' },
      spec: { manifests: ['dump.json'], ...spec },
    }
    const files = { 'dump.json': dump, 'check.yaml': JSON.stringify(document) }
    const report = check({ files, paths: ['check.yaml'] }, { lints: { all: false } })
    return { ...report.checks[0].expectations[0], exit: report.exit, findings: JSON.stringify(report.findings) }
  }

  test('is broken by a probe that is missing', () =>
    expect(resultOf(SLOW_ROLLOUT, dumpOf({ lifecycle: PRE_STOP }))).toMatchObject({ verdict: 'broken', exit: 1 }))

  test.each([
    ['probe', SLOW_ROLLOUT, { readinessProbe: NEW_ACTION, lifecycle: PRE_STOP }],
    ['hook', ROLLOUT, { readinessProbe: PROBE, lifecycle: { preStop: NEW_ACTION } }],
  ])('is inconclusive if it fails without a %s that is left out', (_, spec, container) => {
    const result = resultOf(spec, dumpOf(container))
    expect(result).toMatchObject({ verdict: 'undecided', exit: 4 })
    expect(result.reason).toContain('madeUpAction of Deployment default/web was left out of the simulation')
    expect(result.findings).not.toMatch(/has no|Add a/)
  })

  test('does not advise a probe that is left out for a slower program', () => {
    const { findings } = resultOf(ROLLOUT, dumpOf({ readinessProbe: NEW_ACTION, lifecycle: PRE_STOP }))
    expect(findings).toContain('was left out of the simulation')
    expect(findings).not.toMatch(/has no|Add a/)
  })

  test.each([
    ['a liveness probe', { livenessProbe: NEW_ACTION }],
    ['a setting of a probe that still runs', { startupProbe: { exec: { command: ['true'] }, madeUpSetting: 1 } }],
    ['an empty default', { madeUpDefault: '' }],
  ])('is still broken by a missing readiness probe if %s is left out', (_, container) =>
    expect(resultOf(SLOW_ROLLOUT, dumpOf({ ...container, lifecycle: PRE_STOP }))).toMatchObject({ verdict: 'broken' }),
  )

  test('is still broken by another mistake', () => {
    const deletion = {
      steps: [{ run: 'kubectl delete pod -l app=web' }],
      expect: [{ always: "pods.labelled('app=web').ready().size() >= 1" }],
    }
    expect(resultOf(deletion, dumpOf({ livenessProbe: NEW_ACTION }, 1))).toMatchObject({ verdict: 'broken', exit: 1 })
  })
})

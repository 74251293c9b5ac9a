/** Each lint reports its example, and reports nothing once the lines with a `# fix:` comment are replaced by that comment. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { configureImages } from '../../../cluster/configure-images.ts'
import { beginHistory } from '../../../cluster/history.ts'
import { newCluster, nodes } from '../../../cluster/presets/cluster.ts'
import { run, settle } from '../../../cluster/run.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { base64OfText } from '../../../std/base64.ts'
import { certificateText } from '../../../std/certificate.ts'
import { minutes, seconds } from '../../../std/time.ts'
import { applyManifests } from '../../deploy/apply/apply.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { queriesOf } from '../../load/references/cluster-queries.ts'
import type { LintSelection } from '../../model/applications/config.ts'
import { type Finding, headline } from '../../model/findings/finding.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { applyFixes } from '../examples/parse.ts'
import { outputNamesOf } from '../output-names.ts'
import { findLints, runLints } from '../run-lints.ts'
import type { LintInput } from './input/lint-input.ts'
import {
  choiceProblem,
  GROUPS,
  isEnabled,
  isTurnedOffByName,
  LINTS,
  lintNamed,
  type NamedLint,
  parseSwitch,
} from './lints.ts'
import { lintReference } from './reference.ts'
import '../../../parts/index.ts'

const CLUSTER = settle(newCluster({ seed: 1, machines: nodes(3) }), minutes(5))

/** Replaces `CERTIFICATE` in an example. */
const CERTIFICATE = base64OfText(
  certificateText({ commonName: 'shop', names: ['shop.example'], from: 0, days: 90, key: [1, 2, 3, 4, 5, 6, 7, 8] }),
)

function staticInput(text: string, rules: readonly ImageRule[] = []): LintInput {
  const { manifests } = readManifests(text.replaceAll('CERTIFICATE', CERTIFICATE), 'example.yaml')
  const images = { unknownImages: 'stand-in', rules } as const
  const cluster = configureImages(CLUSTER, images)
  const { history, applied, findings } = applyManifests(beginHistory('', 1, cluster), manifests)
  return { world: history.world, applied, manifests, findings, images, isStatic: true }
}

const simulated = (lintInput: LintInput): LintInput => ({
  ...lintInput,
  world: run(lintInput.world, lintInput.world.now + seconds(40)),
  isStatic: false,
})

const only = (name: string): readonly LintSelection[] => [{ all: false, [name]: true }]

const messages = (lintInput: LintInput, name: string): readonly string[] =>
  findLints(lintInput, only(name)).map(({ message }) => message)

const EXAMPLES = new Map(
  Object.keys(GROUPS).flatMap((group) => {
    const [, ...sections] = readFileSync(join(import.meta.dirname, 'examples', `${group}.yaml`), 'utf8').split(/^### /m)
    return sections.map((section) => {
      const [name = ''] = section.split('\n')
      return [name, section.slice(name.length + 1)] as const
    })
  }),
)

const example = (name: string): string => EXAMPLES.get(name)!

/** The findings in each mode in which the lint runs. */
function findingsByMode({ name, lint }: NamedLint, text: string): readonly (readonly Finding[])[] {
  const lintInput = { ...staticInput(text), unrenderedDeployersIn: () => [] }
  expect(lintInput.findings?.filter(({ severity }) => severity === 'error')).toEqual([])
  const inputs = [lint.onlyIn !== 'simulation' && lintInput, lint.onlyIn !== 'static' && simulated(lintInput)]
  return inputs.flatMap((one) => (one ? [findLints(one, only(name))] : []))
}

/** These lints also run with `--static`, but say more once the Pods have a status. */
const READS_POD_STATUS = ['root-user']

/** The first finding of a lint's example, which is simulated only if that matters. */
function documentedFinding({ name, lint }: NamedLint): Finding {
  const lintInput = { ...staticInput(example(name)), unrenderedDeployersIn: () => [] }
  const needsPods = lint.onlyIn === 'simulation' || READS_POD_STATUS.includes(name)
  return findLints(needsPods ? simulated(lintInput) : lintInput, only(name))[0]!
}

describe('examples', () => {
  test('every lint has one', () => {
    expect([...EXAMPLES.keys()].sort()).toEqual(LINTS.map(({ name }) => name).sort())
  })

  test.each(LINTS)('$name', (named) => {
    for (const findings of findingsByMode(named, example(named.name)))
      expect([...new Set(findings.map(({ rule }) => rule))]).toEqual([named.name])
    expect(findingsByMode(named, applyFixes(example(named.name))).flat()).toEqual([])
  })

  test('docs/lints.md is up to date', async () => {
    const reference = lintReference((name) => {
      const finding = documentedFinding(lintNamed(name)!)
      return { manifests: example(name), finding: `line ${finding.place.line}: ${headline(finding)}` }
    })
    await expect(reference).toMatchFileSnapshot('../../../../docs/lints.md')
  }, 60_000)
})

describe('names', () => {
  test('a former name selects the lint and stays the value of `lint`', () => {
    const [finding] = findLints(staticInput(example('missing-ingress-backend')), only('dead-end'))
    expect(finding.rule).toBe('missing-ingress-backend')
    expect(outputNamesOf(finding)).toEqual({ lint: 'dead-end', rule: 'missing-ingress-backend' })
  })

  test('the former name of a group is accepted', () => {
    expect(choiceProblem('life')).toBeUndefined()
    expect(isEnabled(lintNamed('bare-pod')!, [{ life: true }])).toBe(true)
  })

  test.each(['written-password', 'password-in-env'])('the annotation ignore.kubefold/%s silences the lint', (name) => {
    const annotated = example('password-in-env').replace(
      '{name: db}',
      `{name: db, annotations: {ignore.kubefold/${name}: demo}}`,
    )
    expect(messages(staticInput(annotated), 'password-in-env')).toEqual([])
  })

  test('a misspelt name gets a suggestion', () => {
    expect(choiceProblem('latest-tags')).toContain('Did you mean "latest-tag"?')
  })
})

test('a lint that throws is reported once, and the other lints still run', () => {
  const latest = lintNamed('latest-tag')!
  const check = () => {
    throw new Error('broken')
  }
  const broken = { ...latest, name: 'broken', lint: { ...latest.lint, check } }
  const pods = `${example('latest-tag')}---\n${example('latest-tag').replace('{name: web}', '{name: other}')}`
  const findings = runLints(staticInput(pods), [broken, latest])
  expect(findings.map(({ severity, lint, rule }) => [severity, lint ?? rule])).toEqual([
    ['warning', 'latest-tag'],
    ['warning', 'latest-tag'],
    ['note', 'lint-failed'],
  ])
})

test('a misspelt targetPort is named, and no lint fails on it', () => {
  const lintInput = simulated(staticInput(example('unknown-port-name').replace('targetPort: web', 'targetPort: htpp')))
  expect(findLints(lintInput, [{ 'no-readiness-probe': false }])).toMatchObject([
    { message: 'targetPort "htpp" is not the name of a port in the selected Pods', fix: 'Did you mean "http"?' },
  ])
})

describe('no conclusions from guesses', () => {
  test('the ports of a stand-in count only if an image rule lists them', () => {
    const text = example('closed-target-port').replace('nginx:1.27', 'example.com/web:1')
    expect(messages(simulated(staticInput(text)), 'closed-target-port')).toEqual([])
    const described = staticInput(text, [{ match: 'example.com/*', listens: [3000] }])
    expect(messages(simulated(described), 'closed-target-port')).toHaveLength(1)
  })

  test('a rollout that lacks a node is not reported if the nodes were inferred', () => {
    const lintInput = simulated(staticInput(example('stuck-rollout')))
    expect(messages({ ...lintInput, hasInferredNodes: true }, 'stuck-rollout')).toEqual([])
  })

  test('an operator may create the Pods that a budget selects, unless it misspells a label of the input', () => {
    const text = `${example('budget-selects-no-pods')}---\n{apiVersion: example.com/v1, kind: Database, metadata: {name: db}}`
    expect(messages(staticInput(text.replace('app: wbe', 'app: db')), 'budget-selects-no-pods')).toEqual([])
    expect(messages(staticInput(text), 'budget-selects-no-pods')).toEqual([expect.stringContaining('app=wbe')])
  })

  test('a Service that was rejected is not also reported as missing', () => {
    const text = applyFixes(example('missing-service')).replace('port: 6379', 'port: -1')
    expect(messages(staticInput(text), 'missing-service')).toEqual([])
  })

  test.each(["[wget, 'http://reports.example']", '[sh, -c, unmodelled]'])(
    'a CronJob that runs %s is not judged',
    (command) => {
      const text = example('failing-cronjob').replace('[cat, /data/report]', command)
      expect(messages(simulated(staticInput(text)), 'failing-cronjob')).toEqual([])
    },
  )
})

describe('simulated operations', () => {
  const withQuota = (pods: number): string =>
    `{apiVersion: v1, kind: ResourceQuota, metadata: {name: pods}, spec: {hard: {pods: ${pods}}}}\n---\n${example('single-replica')}`

  test('a quota without room for the surge blocks a rollout', () => {
    expect(messages(simulated(staticInput(withQuota(1))), 'stuck-rollout')).toEqual([
      'a simulated rolling update got stuck, because the new Pod cannot be created within the ResourceQuota',
    ])
    expect(messages(simulated(staticInput(withQuota(2))), 'stuck-rollout')).toEqual([])
  })

  test('a CronJob with a misspelt image fails', () => {
    const lintInput = simulated(staticInput(example('failing-cronjob').replace('busybox', 'busybxo')))
    expect(findLints(lintInput, only('failing-cronjob'))[0]?.fix).toContain('Did you mean "busybox:1.37"?')
  })

  test('a CronJob whose Pod exceeds a quota fails', () => {
    const text = `${withQuota(1)}---\n${example('failing-cronjob').replace('busybox:1.37', 'example.com/report:1')}`
    expect(messages(simulated(staticInput(text)), 'failing-cronjob').join()).toContain('rejected: exceeded quota: pods')
  })

  test('a ReadWriteOncePod claim blocks a rollout, and Recreate is the fix', () => {
    const storage = `
{apiVersion: v1, kind: PersistentVolume, metadata: {name: data}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOncePod], hostPath: {path: /data}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOncePod], resources: {requests: {storage: 1Gi}}}}
---
`
    const volumes = 'spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}], containers'
    const lintInput = simulated(staticInput(storage + example('single-replica').replace('spec: {containers', volumes)))
    const [finding] = findLints({ ...lintInput, hasInferredNodes: true }, only('stuck-rollout'))
    expect(finding?.fix).toContain('Recreate')
  })
})

describe('configurations that are correct', () => {
  test.each([
    ['latest-tag', 'image: nginx ', 'image: frontend '],
    ['password-in-env', 'DB_PASSWORD, value: hunter2', 'ALLOW_EMPTY_PASSWORD, value: always'],
    ['password-in-env', 'value: hunter2', "value: '<your password>'"],
    ['missing-role', 'name: view', 'name: extension-apiserver-authentication-reader'],
    ['unknown-resource', 'deployments', 'podsecuritypolicies'],
    ['missing-ingress-backend', '{number: 8080}', '{name: use-annotation}'],
    [
      'duplicate-ingress-route',
      '{name: web}',
      "{name: web, annotations: {nginx.ingress.kubernetes.io/canary: 'true'}}",
    ],
    [
      'undeclared-target-port',
      'ports: [{containerPort: 8080}]',
      "args: ['--listen=:80']\n    ports: [{containerPort: 8080}]",
    ],
    [
      'blocked-dns',
      '- to: [{podSelector: {matchLabels: {app: db}}}]',
      '- {to: [{ipBlock: {cidr: 169.254.20.10/32}}], ports: [{port: 53, protocol: UDP}]}',
    ],
  ])('%s accepts %s changed to %s', (name, before, after) => {
    const lintInput = staticInput(example(name).replace(before, after))
    expect(lintInput.applied).toHaveLength(lintInput.manifests!.length)
    expect(messages(lintInput, name)).toEqual([])
  })

  test('a policy may select the Pods of another application', () => {
    const text = example('policy-selects-no-pods')
    const neighbour = indexManifests(
      readManifests(text.replace('labels: {app: web}', 'labels: {app: wbe}'), 'other.yaml').manifests,
    )
    expect(messages({ ...staticInput(text), neighbours: [queriesOf(neighbour)] }, 'policy-selects-no-pods')).toEqual([])
  })
})

test.each([
  ['on', [true, 'on', 'true'], [true, true, true]],
  ['off', [false, 'off', 'false'], [false, false, false]],
  ['neither', ['maybe'], [undefined]],
])('a switch that is %s', (_title, input, expected) => {
  expect(input.map(parseSwitch)).toEqual(expected)
})

test.each([
  ['its former name', [{ 'kept-job': false }], true],
  ['its group', [{ lifecycle: false }], false],
  ['an earlier choice that turns it on', [{ all: true }, { 'no-job-ttl': false }], false],
])('whether no-job-ttl is turned off by name with %s', (_title, input, expected) => {
  expect(isTurnedOffByName('no-job-ttl', input)).toEqual(expected)
})

/** Hand-written reports of risks, for the tests of their forms. */

import type { Place } from '../../model/findings/finding.ts'
import type { ApplicationModel, ModelCall, ModelWorkload } from '../../model/risks/application-model.ts'
import { OPERATION_NAMES } from '../../model/risks/risk-operations.ts'
import type { ExperimentResult, Risk, RiskInstance, RiskReport, TableRow } from '../../model/risks/risk-report.ts'
import type { RiskRun } from '../../model/risks/risk-run.ts'

const at = (name: string, line = 1): Place => ({ file: `deploy/${name}.yaml`, line, column: 3 })

const title = (name: string): string => `Deployment default/${name}`

const workload = (name: string): ModelWorkload => ({
  workload: title(name),
  name,
  replicas: name === 'web' ? 3 : 1,
  containers: [],
  place: at(name),
})

const call = ([from, to]: readonly string[]): ModelCall => ({
  from: title(from!),
  container: 'app',
  url: `http://${to}:80/`,
  ...(!to!.includes('.') && { to: title(to!) }),
  origin: 'manifests',
  place: at(from!),
})

/** Each call is `from>to`. A name with a dot is a host outside the input. The first caller is behind shop.example. */
export function modelOf(...calls: readonly string[]): ApplicationModel {
  const pairs = calls.map((one) => one.split('>'))
  const names = [...new Set(pairs.flat())].filter((name) => !name.includes('.'))
  const entryPoint = { type: 'ingress', name: 'shop.example', source: 'shop', place: at('ingress') } as const
  return {
    workloads: names.map(workload),
    entryPoints: names.slice(0, 1).map((name) => ({ ...entryPoint, workload: title(name) })),
    calls: pairs.filter(({ length }) => length === 2).map(call),
    stores: [],
    quorums: [],
    setup: { images: [], traffic: [] },
    notes: [],
  }
}

const instance = (name: string, experiment: number, more: Partial<RiskInstance> = {}): RiskInstance => ({
  object: title(name),
  name,
  place: at(name, 7),
  harm: { type: 'outage', share: 1, duration: 20_000 },
  experiment,
  effect: 'all requests to shop.example fail for 20s',
  trigger: `the node of ${name} is drained`,
  cause: `${name} has one replica`,
  weight: 240,
  check: { kind: 'Check' },
  ...more,
})

const withoutCheck = ({ check: _, ...rest }: RiskInstance): RiskInstance => rest

const CONDITION = {
  clause: '/healthz of web calls db',
  evidence: 'both probes use this path',
  question: {
    text: 'Does /healthz of web call db?',
    yes: 'images:\n- {match: web, paths: {/healthz: {calls: [db:5432]}}}\n',
    no: 'images:\n- {match: web, paths: {/healthz: {calls: []}}}\n',
  },
}

/** A risk has the clauses of its first instance. */
function withClauses(risk: Risk): Risk {
  const { type: _type, condition: _condition, instances, ...clauses } = risk
  return { ...risk, instances: instances.with(0, { ...instances[0]!, ...clauses }) }
}

const WORST = { experiment: 3, effect: 'cart is down for 6m', trigger: 'a node crashes' }

const RISKS: readonly Risk[] = [
  {
    type: 'data-not-persistent',
    effect: 'the data of db is lost',
    trigger: 'db restarts',
    cause: '/data is on an emptyDir',
    suggestion: 'Mount a PersistentVolumeClaim at /data.',
    instances: [instance('db', 0, { harm: { type: 'data-loss' } })],
  },
  {
    type: 'probe-calls-dependency',
    effect: '73% of the requests to shop.example fail for 1m39s',
    trigger: 'db stalls for 40s',
    cause: 'the liveness probe restarts every Pod of web',
    condition: CONDITION,
    instances: [instance('web', 1, { fix: { summary: 'probe the port of web instead' } })],
  },
  {
    type: 'single-replica',
    effect: 'all requests to shop.example fail for 20s',
    trigger: 'the node of cart is drained',
    cause: 'cart has one replica',
    instances: [
      instance('cart', 2, { fix: { summary: 'give cart a second replica' }, worst: WORST }),
      instance('redis', 2),
    ],
  },
  {
    type: 'no-pre-stop',
    effect: 'some requests to shop.example may fail for a moment',
    trigger: 'web is rolled out',
    cause: 'web has no preStop hook',
    instances: [withoutCheck(instance('web', 2))],
  },
]

function outage(trigger: string, name: string, more: Partial<ExperimentResult> = {}): ExperimentResult {
  const changes = [
    { at: 5000, health: 'down' },
    { at: 25_000, health: 'up' },
  ] as const
  return {
    trigger,
    category: 'a restart',
    operation: 'restart',
    timesPerYear: 12,
    targets: [title(name)],
    verdict: 'harmed',
    harm: { type: 'outage', share: 1, duration: 20_000 },
    effect: 'all requests to shop.example fail for 20s',
    duration: 60_000,
    tracks: [
      { name: title(name), type: 'workload', changes },
      { name: title('web'), type: 'workload', changes: [{ at: 6000, health: 'degraded' }, changes[1]] },
      { name: 'shop', type: 'source', changes },
    ],
    timeline: [
      { at: 5000, message: `A Pod of ${name} is deleted` },
      { at: 25_000, message: `${name} is ready again` },
    ],
    ...more,
  }
}

const UNHARMED = { targets: [], duration: 30_000, tracks: [], timeline: [] }

/** The other cells are not tested. */
export function rowOf(name: string, cells: Partial<TableRow['cells']>): TableRow {
  const untested = OPERATION_NAMES.map((one) => [one, { verdict: 'not-tested', reason: 'the time ran out' }])
  return { workload: title(name), name, cells: { ...Object.fromEntries(untested), ...cells } }
}

const TABLE = [
  rowOf('cart', {
    drain: {
      verdict: 'harmed',
      reason: 'cart is down for 20s',
      experiment: 2,
      harm: { type: 'outage', duration: 20_000 },
    },
  }),
  rowOf('etcd', {
    rollout: { verdict: 'survived', reason: 'it kept its quorum', experiment: 4 },
    'zone-loss': { verdict: 'not-tested', reason: 'no zones', experiment: 5 },
  }),
]

export const SHOP: RiskReport = {
  path: 'deploy',
  model: {
    ...modelOf('web>cart', 'web>db', 'cart>redis', 'cart>pay.example', 'etcd'),
    stores: [
      {
        workload: title('db'),
        container: 'app',
        directory: '/data',
        medium: 'emptyDir',
        isGuess: false,
        place: at('db'),
      },
    ],
    quorums: [{ workload: title('etcd'), members: 3, needed: 2, isGuess: false, place: at('etcd') }],
    notes: ['The call of web to mail is left out, because a NetworkPolicy blocks it.'],
  },
  risks: RISKS.map(withClauses),
  shownRisks: 3,
  experiments: [
    outage('db restarts', 'db', { harm: { type: 'data-loss' }, effect: 'the data of db is lost' }),
    outage('db stalls for 40s', 'db', { condition: CONDITION }),
    outage('the node of cart is drained', 'cart'),
    outage('a node crashes', 'redis', { unexplainedEffect: 'all requests to shop.example fail for 20s' }),
    {
      ...UNHARMED,
      trigger: 'etcd is rolled out',
      category: 'a rollout',
      operation: 'rollout',
      timesPerYear: 365,
      verdict: 'survived',
    },
    {
      ...UNHARMED,
      trigger: 'a zone fails',
      category: 'the loss of a zone',
      operation: 'zone-loss',
      timesPerYear: 0.2,
      verdict: 'undecided',
      reason: 'no zones',
    },
  ],
  untriedExperiments: 2,
  table: TABLE,
  patches: [],
  survives: ['a rollout'],
  runs: 14,
  findings: [],
  assumptions: [{ topic: 'nodes', subject: '3 nodes', message: 'they fit the manifests', place: at('web') }],
}

/** The report with `suffix` after every text that can come from a user's files. */
export function withSuffix(report: RiskReport, suffix: string): RiskReport {
  const fixed = ['type', 'health', 'verdict', 'origin', 'medium', 'topic', 'severity', 'operation']
  return JSON.parse(JSON.stringify(report), (key, value) =>
    typeof value === 'string' && !fixed.includes(key) ? value + suffix : value,
  )
}

export const riskRunOf = (...reports: readonly RiskReport[]): RiskRun => ({
  reports,
  unchanged: [],
  unreached: [],
  unusedExceptions: [],
})

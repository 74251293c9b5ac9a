/**
 * fast-check generators for the actions of a search: faults, recoveries and kubectl commands. They are weighted so that faults
 * and user changes often overlap.
 */
import fc from 'fast-check'
import type { Fact } from '../cluster/fact.ts'
import { SHARED_INFORMERS } from '../cluster/watch-dispatch.ts'
import type { World } from '../cluster/world.ts'
import { sortedKeys } from '../std/sorted.ts'

/** The targets available to actions. */
export interface ActionTargets {
  readonly controllers: readonly string[]
  readonly sharedInformers: readonly string[]
  readonly machines: readonly string[]
  /** Deployments in the namespace `default`. Each has a manifest of the same name in the home directory. */
  readonly deployments: readonly string[]
  readonly terminal: string
  /** Whether the machines are cloud instances. */
  readonly inCloud: boolean
}

export const actionTargetsOf = (world: World, deployments: readonly string[]): ActionTargets => ({
  controllers: sortedKeys(world.controllers),
  sharedInformers: SHARED_INFORMERS,
  machines: sortedKeys(world.machines),
  deployments,
  terminal: 'main',
  inCloud: world.cloud !== undefined,
})

type Actions = fc.Arbitrary<Fact>

export const MAX_RESTART_DELAY = 20_000
const MAX_LOST_REQUESTS = 3
const MAX_WRITES = 6

/** About half of the crashes happen between two writes, and so interrupt a reconcile. */
const crashes = ({ controllers, machines }: ActionTargets): Actions =>
  fc
    .record({
      type: fc.constant('component/crashed' as const),
      client: fc.constantFrom(...controllers, 'kube-scheduler', ...machines),
      restartAfter: fc.nat(MAX_RESTART_DELAY),
      writes: fc.nat(2 * MAX_WRITES),
    })
    .map(({ writes, ...crash }) => ({
      ...crash,
      ...(writes > 0 && writes <= MAX_WRITES && { afterWrites: writes }),
    }))

const watchFaults = ({ controllers, sharedInformers }: ActionTargets): Actions =>
  fc.record({
    type: fc.constantFrom('watch/stalled' as const, 'watch/resumed' as const, 'watch/dropped' as const),
    client: fc.constantFrom(...controllers, ...sharedInformers),
  })

const lostRequests = ({ controllers, machines }: ActionTargets): Actions =>
  fc
    .record({
      client: fc.constantFrom(...controllers, 'kube-scheduler', ...machines),
      count: fc.integer({ min: 1, max: MAX_LOST_REQUESTS }),
      answer: fc.boolean(),
    })
    .map(({ client, count, answer }) => ({
      type: 'requests/lost',
      client,
      count,
      ...(answer && { responseOnly: true }),
    }))

const powerFaults = ({ machines }: ActionTargets): Actions =>
  fc.record({
    type: fc.constantFrom('machine/crashed' as const, 'machine/booted' as const),
    machine: fc.constantFrom(...machines),
  })

const partitions = ({ machines }: ActionTargets): Actions =>
  fc
    .tuple(
      fc.constantFrom('link/cut' as const, 'link/healed' as const),
      fc.subarray([...machines], { minLength: 2, maxLength: 2 }),
    )
    .map(([type, [one, other]]) => ({ type, between: [one!, other!] }))

const MAX_LOAD_BALANCER_DELAY = 180_000

/** Cloud provider faults. Instances are never deleted, because the cluster could not recover. */
export const cloudFaults = ({ machines }: ActionTargets): Actions =>
  fc
    .oneof(
      fc.record({ do: fc.constantFrom('stop' as const, 'start' as const), machine: fc.constantFrom(...machines) }),
      fc.record({ do: fc.constant('fail' as const), message: fc.constant('the API is unavailable') }),
      fc.record({ do: fc.constant('slowDown' as const), to: fc.nat(MAX_LOAD_BALANCER_DELAY) }),
      fc.record({ do: fc.constantFrom('recover' as const, 'create' as const) }),
    )
    .map((action) => ({ type: 'cloud/changed', operation: action }))

export const IMAGES = ['nginx:1.25', 'nginx:1.26', 'nginx:1.27']
const MAX_REPLICAS = 5

const makeLoadBalancer = (service: string): string =>
  `kubectl patch service ${service} -p '{"spec":{"type":"LoadBalancer"}}'`

/** kubectl commands. Long-running ones run in the background. */
function commandLines({ deployments, machines, inCloud }: ActionTargets): fc.Arbitrary<string> {
  const deployment = fc.constantFrom(...deployments)
  const machine = fc.constantFrom(...machines)
  const onDeployment = (line: (name: string) => string) => deployment.map(line)
  return fc.oneof(
    {
      weight: 4,
      arbitrary: fc
        .tuple(deployment, fc.nat(MAX_REPLICAS))
        .map(([name, count]) => `kubectl scale deployment ${name} --replicas=${count}`),
    },
    {
      weight: 3,
      arbitrary: fc
        .tuple(deployment, fc.constantFrom(...IMAGES))
        .map(([name, image]) => `kubectl set image deployment ${name} *=${image}`),
    },
    {
      weight: 2,
      arbitrary: onDeployment(
        (name) =>
          `kubectl delete pod $(kubectl get pods -l app=${name} -o name | head -n 1 | cut -d / -f 2) --wait=false`,
      ),
    },
    { weight: 1, arbitrary: onDeployment((name) => `kubectl delete rs -l app=${name} --wait=false`) },
    { weight: 1, arbitrary: onDeployment((name) => `kubectl rollout restart deployment ${name}`) },
    { weight: 1, arbitrary: onDeployment((name) => `kubectl delete deployment ${name} --wait=false`) },
    { weight: 2, arbitrary: onDeployment((name) => `kubectl apply -f ${name}.yaml`) },
    { weight: 1, arbitrary: onDeployment((name) => `kubectl delete service ${name}`) },
    ...(inCloud ? [{ weight: 4, arbitrary: onDeployment(makeLoadBalancer) }] : []),
    { weight: 1, arbitrary: onDeployment((name) => `kubectl rollout undo deployment ${name}`) },
    { weight: 1, arbitrary: machine.map((name) => `kubectl cordon ${name}`) },
    { weight: 2, arbitrary: machine.map((name) => `kubectl uncordon ${name}`) },
    { weight: 1, arbitrary: machine.map((name) => `kubectl drain ${name} --ignore-daemonsets --force &`) },
  )
}

const userCommands = (targets: ActionTargets): Actions =>
  commandLines(targets).map((line) => ({ type: 'line/entered', terminal: targets.terminal, line }))

export const faultsFor = (targets: ActionTargets): Actions =>
  fc.oneof(
    { weight: 3, arbitrary: crashes(targets) },
    { weight: 3, arbitrary: lostRequests(targets) },
    { weight: 3, arbitrary: watchFaults(targets) },
    ...(targets.machines.length > 0 ? [{ weight: 3, arbitrary: powerFaults(targets) }] : []),
    ...(targets.inCloud ? [{ weight: 3, arbitrary: cloudFaults(targets) }] : []),
    ...(targets.machines.length > 1 ? [{ weight: 1, arbitrary: partitions(targets) }] : []),
  )

/** A crash after one of the first writes is the most likely to interrupt a reconcile. */
const FIRST_WRITES = 3

/** The faults of one component. `clients` send its requests, and `watcher` receives its watch events. */
export function faultsOfComponent(clients: readonly string[], watcher: string): Actions {
  const client = fc.constantFrom(...clients)
  const crash = { type: fc.constant('component/crashed' as const), client, restartAfter: fc.nat(MAX_RESTART_DELAY) }
  const loss = {
    type: fc.constant('requests/lost' as const),
    client,
    count: fc.integer({ min: 1, max: MAX_LOST_REQUESTS }),
  }
  const watch = (type: `watch/${'stalled' | 'dropped' | 'resumed'}`): Actions => fc.constant({ type, client: watcher })
  return fc.oneof(
    { weight: 2, arbitrary: fc.record(crash) },
    { weight: 3, arbitrary: fc.record({ ...crash, afterWrites: fc.integer({ min: 1, max: FIRST_WRITES }) }) },
    { weight: 2, arbitrary: fc.record(loss) },
    { weight: 2, arbitrary: fc.record({ ...loss, responseOnly: fc.constant(true as const) }) },
    { weight: 3, arbitrary: watch('watch/stalled') },
    { weight: 2, arbitrary: watch('watch/dropped') },
    { weight: 1, arbitrary: watch('watch/resumed') },
  )
}

/**
 * Faults, and commands on the Deployments of the targets.
 * @internal The tests of the search draw from it.
 */
export const actionsFor = (targets: ActionTargets): Actions =>
  fc.oneof({ weight: 6, arbitrary: userCommands(targets) }, { weight: 13, arbitrary: faultsFor(targets) })

/** It retries, because the API server may need time to come back. */
const uncordonAll = (machines: readonly string[]): string =>
  machines.length === 0 ? 'true' : `until kubectl uncordon ${machines.join(' ')}; do sleep 10; done`

/** Starts the recovery phase: heals all faults, ends the terminal's jobs and uncordons the nodes. */
export const healAllFaults = ({ machines, terminal }: ActionTargets): readonly Fact[] => [
  { type: 'faults/healed' },
  { type: 'key/pressed', terminal, press: 'interrupt' },
  { type: 'line/entered', terminal, line: `kill $(jobs -p) 2>/dev/null; ${uncordonAll(machines)}` },
]

/**
 * Each Pod keeps a pool of connections to its database, so the extra Pods of a rollout or an autoscaler need further connections. The
 * sizes of the pools and the limit are unknown, so the condition is the share of the connections that is in use today.
 * The condition names the share at which the extra Pods would use up the rest.
 */
import type { Deployment } from '../../../api/types.generated.ts'
import { productOf } from '../../../images/products/recognize.ts'
import { isMap, type JsonObject, type JsonValue, jsonAtPath, jsonListAt, jsonMapAt } from '../../../std/json-value.ts'
import { sum } from '../../../std/lists.ts'
import { shellWord } from '../../../std/shell-word.ts'
import { autoscalerOf } from '../../fixes/remedies/related-objects.ts'
import { setField } from '../../model/applications/remedy.ts'
import { isNeeded } from '../experiment/dependents.ts'
import type { Experiment, ExperimentFamily, Observation, Subject, Suspect } from '../experiment/experiment.ts'
import { kubectlTarget, podSelectorOf } from '../experiment/targets.ts'
import { isKnown, mainContainersOf, rolloutOf, type SubjectContainer } from './containers.ts'

/** They start a process or a thread for each connection, so their limits are low. */
const DATABASE = /PostgreSQL|MySQL|MariaDB/

/** The pool of each Pod. Only its ratio to the limit matters. */
const POOL = 10

/** Fewer extra Pods, or a smaller growth, fit into the room that a database usually has. */
const MIN_SURGE_PODS = 4
const MIN_AUTOSCALED_PODS = 8
const MAX_SHARE_IN_USE = 0.75

interface Client {
  readonly container: SubjectContainer
  readonly url: string
}

/** A way in which a client gets more Pods. */
interface Growth extends Pick<Experiment, 'trigger' | 'operation' | 'targets' | 'steps'> {
  /** How many of the extra Pods find room in the database. */
  readonly fitting: number
  readonly evidence: string
  readonly suspect: Pick<Suspect, 'manifest' | 'field' | 'cause' | 'fixes'>
}

function surgeOf(container: SubjectContainer): Growth | undefined {
  const { kind, object, replicas, manifest } = container.workload
  const strategy = (object as Deployment).spec?.strategy
  if (kind !== 'Deployment' || strategy?.type === 'Recreate') return undefined
  const surge = strategy?.rollingUpdate?.maxSurge ?? '25%'
  const extra = Math.min(
    replicas,
    typeof surge === 'number' ? surge : Math.ceil((replicas * Number.parseInt(surge, 10)) / 100),
  )
  if (!(extra >= MIN_SURGE_PODS)) return undefined
  const field = ['spec', 'strategy', 'rollingUpdate', 'maxSurge']
  // Without the pause, terminating Pods pile up beside the new ones.
  const changes = [
    setField(manifest, field, 1),
    setField(manifest, field.with(-1, 'maxUnavailable'), 0),
    setField(manifest, ['spec', 'minReadySeconds'], 15),
  ]
  const fixes = [
    { summary: `set maxSurge: 1, maxUnavailable: 0 and minReadySeconds: 15 in ${container.name}`, changes },
  ]
  const cause = `its maxSurge adds ${extra} Pods, each with its own connections`
  return {
    ...rolloutOf(container),
    operation: 'rollout',
    fitting: extra - 1,
    evidence: `its maxSurge is ${surge}`,
    suspect: { manifest, field, cause, fixes },
  }
}

function scaleUpOf({ workload, target, name }: SubjectContainer): Growth | undefined {
  const autoscaler = autoscalerOf(target)
  const { replicas, maxReplicas, namespace } = workload
  if (!autoscaler || maxReplicas - replicas < MIN_AUTOSCALED_PODS) return undefined
  const fitting = Math.floor((maxReplicas - replicas) / 2)
  const { manifest } = autoscaler
  const field = ['spec', 'maxReplicas']
  const lower = replicas + fitting - 1
  const fix = {
    summary: `set maxReplicas: ${lower} in the HorizontalPodAutoscaler of ${name}`,
    needsDecision: true as const,
    changes: [setField(manifest, field, lower)],
  }
  const hpa = ['hpa', autoscaler.name, '-n', namespace].map(shellWord).join(' ')
  const setMinimum = (count: string | number) => `kubectl patch ${hpa} -p "{\\"spec\\": {\\"minReplicas\\": ${count}}}"`
  return {
    trigger: `${name} is scaled to its maximum`,
    operation: 'load',
    targets: [workload.model.workload],
    // The maximum is read from the cluster, because the fix changes it.
    steps: [
      { after: '1s', run: setMinimum(`$(kubectl get ${hpa} -o jsonpath='{.spec.maxReplicas}')`) },
      { after: '1m', run: `${setMinimum(replicas)}; kubectl scale ${kubectlTarget(workload)} --replicas=${replicas}` },
    ],
    fitting,
    evidence: `its maxReplicas is ${maxReplicas}`,
    suspect: {
      manifest,
      field,
      cause: `it grows from ${replicas} to ${maxReplicas} Pods, each with its own connections`,
      fixes: [fix],
    },
  }
}

const urlOf = (call: JsonValue): JsonValue | undefined => (isMap(call) ? call.url : call)

const callsIn = ({ container: { rule } }: Client): readonly JsonValue[] =>
  Object.values(jsonMapAt(rule, 'paths')).flatMap((path) => jsonListAt(path, 'calls'))

const hasPool = (client: Client): boolean =>
  callsIn(client).some((call) => jsonAtPath(call, 'keepAlive', 'connections'))

function ruleWithPool({ container: { rule }, url }: Client): JsonObject {
  const pooled = (call: JsonValue): JsonValue =>
    urlOf(call) === url ? { ...(isMap(call) && call), url, keepAlive: { connections: POOL } } : call
  const paths = Object.entries(jsonMapAt(rule, 'paths')).map(([key, path]) => {
    const calls = jsonListAt(path, 'calls')
    return [key, calls.length > 0 ? { ...(path as JsonObject), calls: calls.map(pooled) } : path]
  })
  return { ...rule, paths: Object.fromEntries(paths) }
}

function experimentsOf(subject: Subject, database: SubjectContainer): readonly Experiment[] {
  const calls = subject.model.calls.filter(({ from, to }) => to === database.workload.model.workload && from !== to)
  const clients = mainContainersOf(subject).flatMap((container) => {
    const call = calls.find(({ from }) => from === container.workload.model.workload)
    return call && isNeeded(subject, container.workload) ? { container, url: call.url } : []
  })
  const pods = sum(clients.map(({ container }) => container.workload.replicas))
  const isStated = isKnown(database, 'maxConnections') && clients.some(hasPool)
  const growths = clients.flatMap(({ container }) => scaleUpOf(container) ?? surgeOf(container) ?? [])
  const worst = growths.toSorted((one, other) => other.fitting - one.fitting).slice(0, 1)
  return (isStated ? growths : worst).flatMap(({ fitting, suspect, evidence, ...action }): readonly Experiment[] => {
    const share = pods / (pods + fitting)
    if (!isStated && share > MAX_SHARE_IN_USE) return []
    const [{ url, container }] = clients as [Client]
    // A Pod whose pool is open notices nothing, so one client keeps opening connections.
    const opener = {
      name: database.workload.name,
      url,
      from: podSelectorOf(container.workload),
      rate: '10/s',
    }
    const traffic = [...subject.model.setup.traffic.filter(({ name }) => name !== opener.name), opener]
    const assumed = {
      condition: {
        clause: `${Math.round(100 * share)}% of the connections that ${database.name} allows are in use`,
        evidence,
      },
      setup: {
        images: [{ ...database.rule, maxConnections: POOL * (pods + fitting) }, ...clients.map(ruleWithPool)],
        traffic,
      },
    }
    const suggestion = `Make the pools smaller, or put a connection pooler in front of ${database.name}.`
    const suspects = ({ spread }: Observation): readonly Suspect[] =>
      spread()?.stages.some((stage) => stage.type === 'requests' && stage.cause.reason === 'too-many-connections')
        ? [{ ...suspect, type: 'connection-limit', suggestion }]
        : []
    const category = 'more connections to a database'
    return [{ ...action, category, ...(!isStated && assumed), watches: [{ type: 'requests', suspects }] }]
  })
}

export const connectionLimits: ExperimentFamily = (subject) =>
  mainContainersOf(subject)
    .filter((one) => isKnown(one, 'maxConnections') || DATABASE.test(productOf(one.spec)?.profile.name ?? ''))
    .flatMap((database) => experimentsOf(subject, database))

/**
 * Generates the experiments of `kubefold risks` for a probe that calls a dependency. Such a probe fails in every Pod at once when that
 * dependency is slow.
 *
 * Suppose that `web` uses the database `db`, and that its liveness and readiness probes both request `/healthz`. If that path queries the
 * database, a slow database makes the kubelet restart all Pods of `web`. The experiment slows down `db` for longer than the probe
 * tolerates, and watches for those restarts.
 *
 * Manifests do not say what a path calls. Unless the user's image rule or traces say it, the experiment assumes the call, and the report
 * asks "Does /healthz of web call db?". A `subject` is the application that is being examined.
 */
import { HEALTH_CHECK } from '../../../images/grpc-health.ts'
import { productOf, wordsOf } from '../../../images/products/recognize.ts'
import { toleranceOf } from '../../../kinds/core/pod/lifecycle.ts'
import { type JsonObject, jsonKeysAt, jsonListAt, jsonTextAt } from '../../../std/json-value.ts'
import { pathKeyFor } from '../../../traffic/paths.ts'
import { servesRequests } from '../../fixes/remedies/related-objects.ts'
import type { ModelCall } from '../../model/risks/application-model.ts'
import type { RiskCondition } from '../../model/risks/risk-report.ts'
import type { ExpectationWatch, Experiment, ExperimentFamily, Subject } from '../experiment/experiment.ts'
import { faultTargetOf } from '../experiment/targets.ts'
import { lengthText } from '../experiment/watches.ts'
import {
  mainContainersOf,
  pathAnswer,
  pathStep,
  questionAbout,
  type SubjectContainer,
  somePod,
  subjectContainersOf,
} from './containers.ts'
import { connectOnlyFixes, type ProbeField, pathName, probedPathOf, restartWatch, secondsText } from './probes.ts'

/** Something that a container calls. */
interface Dependency {
  readonly name: string
  readonly url: string
  /** The container that answers the call. Absent if the dependency runs outside the checked files. */
  readonly server?: SubjectContainer | undefined
  /** It is a database, a cache or a broker, which are what the health checks of frameworks test. */
  readonly isStore: boolean
}

/** A probe whose path calls a dependency, or is suspected of it. */
interface Probed {
  readonly container: SubjectContainer
  readonly field: ProbeField
  readonly path: string
  readonly dependency: Dependency
  /** The question that the report asks about the suspicion. Absent if the user or traces say that the path calls the dependency. */
  readonly condition?: RiskCondition
}

const STORE_WORD = /^(?:db|database|cache|redis|valkey|memcached|postgres(?:ql)?|mysql|mariadb|mongo(?:db)?|rds)$/

const namesStore = (text: string): boolean => wordsOf(text).some((word) => STORE_WORD.test(word))

function dependencyOf(subject: Subject, { url, to }: Pick<ModelCall, 'url' | 'to'>): Dependency {
  const server = mainContainersOf(subject).find(({ workload }) => workload.model.workload === to)
  const name = server?.name ?? url.replace(/^\w+:\/\//, '').split(/[:/]/, 1)[0]!
  return { name, url, server, isStore: namesStore(name) || (!!server && !!productOf(server.spec)?.profile.state) }
}

/** The address of a database is often in a Secret, and only the name of the variable shows that there is one. */
const DATABASE_VARIABLE = /(?:^|_)(?:DATABASE|DB|POSTGRES|MYSQL|MONGO|MONGODB|DATASOURCE)_(?:URL|URI|HOST|DSN)$/

const UNNAMED_DATABASE: Dependency = { name: 'its database', url: 'database.example:5432', isStore: true }

const callsOf = ({ model }: Subject, { workload, spec }: SubjectContainer): readonly ModelCall[] =>
  model.calls.filter(({ from, container }) => from === workload.model.workload && container === spec.name)

/**
 * Guesses what a probe would call: a database, a cache or a broker if the container uses one, and otherwise another workload that it calls.
 */
function likeliestDependencyOf(subject: Subject, container: SubjectContainer): Dependency | undefined {
  const dependencies = callsOf(subject, container)
    .filter(({ from, to }) => from !== to)
    .map((call) => dependencyOf(subject, call))
  const hasDatabase = container.spec.env?.some(({ name }) => DATABASE_VARIABLE.test(name))
  const store = dependencies.find(({ isStore }) => isStore) ?? (hasDatabase ? UNNAMED_DATABASE : undefined)
  return store ?? dependencies.find(({ server }) => server)
}

/** What the path calls according to the container's image rule. Of several calls, one to a database, a cache or a broker is preferred. */
function statedDependencyOf(subject: Subject, container: SubjectContainer, path: string): Dependency | undefined {
  const calls = jsonListAt(container.rule, 'paths', pathKeyFor(jsonKeysAt(container.rule, 'paths'), path), 'calls')
  const urls = calls.map((call) => (typeof call === 'string' ? call : jsonTextAt(call, 'url')))
  const dependencies = urls.map((url) => subject.model.calls.find((call) => call.url === url) ?? { url })
  return dependencies.map((call) => dependencyOf(subject, call)).sort((one, other) => +other.isStore - +one.isStore)[0]
}

/**
 * By convention, these paths and those of files call nothing. Spring Boot leaves the dependencies out of `/actuator/health/readiness` too.
 */
const SHALLOW_PATH = /(?:live|livez|liveness|ping|\/up|version|metrics|\/actuator\/health\/readiness|\.\w+)\/?$/i
/** The paths that often test the program's dependencies. */
const DEEP_PATH = /health|read(?:y|iness)|status/i

/** The reason to suspect that the probe calls the dependency, as a clause for the report. Undefined if there is no such reason. */
function hintOf(container: SubjectContainer, field: ProbeField, path: string, to: Dependency): string | undefined {
  if (SHALLOW_PATH.test(path)) return undefined
  const readinessPath = probedPathOf(container, 'readinessProbe')
  // A gRPC server has only one health check, so sharing it says little.
  if (
    field === 'livenessProbe' &&
    path === readinessPath &&
    (to.isStore || DEEP_PATH.test(path.replace(HEALTH_CHECK, '')))
  )
    return 'the liveness and readiness probes both use it'
  // A liveness path of its own was probably written to call nothing, except for the one with which Spring Boot tests everything.
  const isSeparate = field === 'livenessProbe' && readinessPath !== undefined && path !== '/actuator/health'
  return to.isStore && !isSeparate && DEEP_PATH.test(path) ? 'such a path often tests a database or a cache' : undefined
}

/** The dependency that one probe calls, as stated or else as guessed. Undefined if nothing suggests that it calls any. */
function probedOf(subject: Subject, container: SubjectContainer, field: ProbeField): Probed | undefined {
  const path = probedPathOf(container, field)
  if (path === undefined) return undefined
  if (container.knownFields.includes(`paths.${path}`)) {
    const dependency = statedDependencyOf(subject, container, path)
    return dependency && { container, field, path, dependency }
  }
  // The health check of a database or a broker does not test its peers.
  const dependency = productOf(container.spec)?.profile.state ? undefined : likeliestDependencyOf(subject, container)
  const hint = dependency && hintOf(container, field, path, dependency)
  if (!dependency || !hint) return undefined
  // The hint counts as evidence only for a liveness probe, or for the path of Spring Boot, which is known to test the database. Nearly
  // every server with a database has a readiness path such as `/health`, so that alone shows little.
  const evidence = field === 'livenessProbe' || path === '/actuator/health' ? hint : undefined
  const caller = `${pathName(path)} of ${container.name}`
  const condition = questionAbout(
    container,
    { clause: `${caller} calls ${dependency.name}`, text: `Does ${caller} call ${dependency.name}?`, evidence },
    { yes: pathAnswer(container, path, { calls: [dependency.url] }), no: pathAnswer(container, path, {}) },
  )
  return { container, field, path, dependency, condition }
}

/** The harm to watch for: restarts for a liveness probe, and a time without any ready Pod for a readiness probe. */
function watchOf({ container, field, dependency }: Probed): ExpectationWatch {
  const { workload, name } = container
  const suspect = {
    manifest: workload.manifest,
    field: [...container.path, field],
    fixes: connectOnlyFixes(container, field),
    suggestion: `Give the ${field} of ${name} a path that calls nothing.`,
  }
  if (field === 'livenessProbe') {
    const cause = `the liveness probe fails, although a restart cannot help ${dependency.name}`
    return restartWatch(container, { ...suspect, type: 'probe-calls-dependency', cause })
  }
  const cause = `the readiness probe fails in all of them, so even requests that do not need ${dependency.name} fail`
  return {
    type: 'outage',
    workload: workload.model.workload,
    expect: { always: somePod(container, 'ready(p)') },
    effect: (duration) => `the Pods of ${name} leave their Service ${lengthText(duration)}`,
    suspects: () => [{ ...suspect, type: 'readiness-calls-dependency', cause }],
  }
}

/** A probe that tolerates a longer stall than this was set up to outlast one. */
const MAX_STALL_SECONDS = 180

/**
 * The steps that make the dependency answer `delay` late for `duration`. If the call is only assumed, the first step makes the path call
 * it. No fault can hit a host outside the checked files, so for such a host the probed path itself becomes slow.
 */
function stallSteps({ container, path, dependency, condition }: Probed, delay: string, duration: string) {
  const change = (fields: JsonObject, after?: string) => pathStep(container, path, fields, after)
  if (!dependency.server) return [change({ latency: delay }), change({ latency: '0s' }, duration)]
  const target = faultTargetOf(dependency.server.workload)
  return [
    ...(condition ? [change({ calls: [dependency.url] })] : []),
    { after: '1s', fault: 'NetworkDelay', ...target, all: true, delay, duration },
  ]
}

function experimentOf(probed: Probed): readonly Experiment[] {
  const { container, field, dependency, condition } = probed
  const probe = container.spec[field]!
  const timeout = probe.timeoutSeconds || 1
  // The stall must outlast the probe: up to one period until its first attempt, the failures that it tolerates, one timeout, and a margin
  // of 15 seconds. The sum is rounded up to whole minutes.
  const stall = 60 * Math.ceil((toleranceOf(probe) + (probe.periodSeconds || 10) + timeout + 15) / 60)
  if (stall > MAX_STALL_SECONDS) return []
  return [
    {
      trigger: `${dependency.name} is slow for ${secondsText(stall)}`,
      category: 'a slow dependency of a probe',
      operation: 'stall',
      interrupts: true,
      timesPerYear: 12,
      targets: [(dependency.server ?? container).workload.model.workload],
      ...(condition && { condition }),
      steps: stallSteps(probed, secondsText(timeout + 2), secondsText(stall)),
      watches: [watchOf(probed)],
    },
  ]
}

/**
 * At most one experiment for each ready container that runs as a stand-in. It is about the liveness probe if possible, because a restart is
 * worse than a Pod that is not ready.
 */
export const probeDependencies: ExperimentFamily = (subject) =>
  subjectContainersOf(subject)
    .filter(({ isReady, isModelled }) => isReady && !isModelled)
    .flatMap((container) => {
      const readiness = servesRequests(container.target) ? probedOf(subject, container, 'readinessProbe') : undefined
      const probed = probedOf(subject, container, 'livenessProbe') ?? readiness
      return probed ? experimentOf(probed) : []
    })

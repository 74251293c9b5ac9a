/** Corrects the model of an application with what traces show. They outrank the manifests, and the user's Config outranks them. */
import { type JsonObject, jsonEquals } from '../../../std/json-value.ts'
import { distinctBy, unique } from '../../../std/lists.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { ApplicationModel, ModelCall, ModelContainer, ModelWorkload } from '../../model/risks/application-model.ts'
import type { TracedPath, TraceSummary } from '../../model/risks/traces.ts'
import { requestPathOf, type TraceContext, targetOf } from './call-targets.ts'
import { matchService, type ServiceMatch } from './match-services.ts'
import { isGivenPath, type ResolvedPath, withPaths } from './traced-paths.ts'
import { withTracedTraffic } from './traced-traffic.ts'

interface Draft extends TraceContext {
  /** By the index of the traced service. */
  readonly matches: readonly (ServiceMatch | undefined)[]
  readonly calls: ModelCall[]
  /** The calls that the model cannot have: `web to ads`. */
  readonly omittedCalls: string[]
  /** The image rule of each container, before the traces. */
  readonly rules: readonly JsonObject[]
  /** The traced workloads whose rule also applies to another. */
  readonly sharedRules: string[]
}

/** It belongs to the cluster, so no workload is expected for it. */
const ISTIO_GATEWAY = /^istio-(?:in|e)gress/

const MAX_LISTED = 10

const rulesOf = (workloads: readonly ModelWorkload[]): readonly JsonObject[] =>
  workloads.flatMap(({ containers }) => containers.map(({ rule }) => rule))

function noteOn(items: readonly string[], sentence: (list: string) => string): readonly string[] {
  const names = unique(items)
  const rest = names.length > MAX_LISTED ? ` and ${names.length - MAX_LISTED} more` : ''
  return names.length > 0 ? [sentence(names.slice(0, MAX_LISTED).join(', ') + rest)] : []
}

function leadsTo(calls: readonly ModelCall[], start: string, goal: string): boolean {
  const reached = new Set([start])
  for (const workload of reached) for (const { from, to } of calls) if (from === workload && to) reached.add(to)
  return reached.has(goal)
}

/** The calls of image rules must not form a cycle, so one that would close a cycle is left out. */
function resolvePath(draft: Draft, match: ServiceMatch, traced: TracedPath): ResolvedPath {
  const { manifest } = match.workload
  const from = titleOf(manifest)
  let isComplete = true
  const calls = traced.calls.flatMap((call) => {
    const callee = call.callee && draft.matches[call.callee.service]
    const target = targetOf(call, match, callee?.workload, draft)
    const to = target?.to && titleOf(target.to.manifest)
    const isToSidecar = to === from && call.host === 'localhost' && callee?.container !== match.container
    if (!target || (to && !isToSidecar && leadsTo(draft.calls, to, from))) {
      draft.omittedCalls.push(`${match.workload.name} to ${callee?.workload.name ?? call.host ?? 'an IP address'}`)
      isComplete &&= call.isOptional
      return []
    }
    const { url } = target
    const container = match.container.name
    draft.calls.push({ from, container, url, ...(to && { to }), origin: 'traces', place: manifest.place })
    return [{ ...call, ...target }]
  })
  return { traced, calls, isComplete }
}

function tracedContainer(draft: Draft, { workload, name }: ModelWorkload, container: ModelContainer): ModelContainer {
  const paths = draft.matches
    .filter((match) => match !== undefined)
    .filter((match) => titleOf(match.workload.manifest) === workload && match.container.name === container.name)
    .flatMap((match) => match.service.paths.map((traced) => ({ match, traced })))
    .filter(({ traced }) => !isGivenPath(container, requestPathOf(traced.path)))
  // A program that kubefold models, such as nginx, follows its own configuration.
  if (paths.length === 0 || container.isModelled) return container
  if (draft.rules.filter((rule) => jsonEquals(rule, container.rule)).length > 1) {
    draft.sharedRules.push(name)
    return container
  }
  const resolved = distinctBy(paths, ({ traced }) => traced.path).map(({ match, traced }) =>
    resolvePath(draft, match, traced),
  )
  return withPaths(container, resolved)
}

/**
 * Calls that were inferred stay in the model, because a client library may record no spans. A path without spans keeps
 * what was inferred from the manifests. A call that leaves no spans, and whose address is in no manifest, is missing
 * from the model.
 */
export function withTraces(
  model: ApplicationModel,
  traces: TraceSummary,
  context: TraceContext & { readonly hasGivenTraffic: boolean },
): ApplicationModel {
  const matches = traces.services.map((service) => matchService(service, context.index))
  const oldRules = rulesOf(model.workloads)
  const draft: Draft = {
    ...context,
    matches,
    calls: [...model.calls],
    omittedCalls: [],
    rules: oldRules,
    sharedRules: [],
  }
  const workloads = model.workloads.map((workload) => ({
    ...workload,
    containers: workload.containers.map((container) => tracedContainer(draft, workload, container)),
  }))
  const newRules = rulesOf(workloads)
  const images = model.setup.images.map(
    (rule) => newRules.find((one, index) => one !== oldRules[index] && jsonEquals(rule, oldRules[index])) ?? rule,
  )
  const unmatched = traces.services
    .filter(({ name }, index) => !matches[index] && !ISTIO_GATEWAY.test(name))
    .map(({ name }) => name)
  const notes = [
    ...model.notes,
    ...noteOn(
      unmatched,
      (list) =>
        `No single workload matches these services of the traces: ${list}. To match one, set OTEL_SERVICE_NAME in its container.`,
    ),
    ...noteOn(
      draft.sharedRules,
      (list) =>
        `The traced paths of these workloads are left out, because each shares its image rule with another: ${list}.`,
    ),
    ...noteOn(
      draft.omittedCalls,
      (list) =>
        `These calls of the traces are left out, because no Service leads to their server, or because they form a cycle: ${list}.`,
    ),
  ]
  const calls = distinctBy(draft.calls, ({ from, container, url }) => `${from} ${container} ${url}`)
  const traced = { ...model, workloads, calls, notes, setup: { ...model.setup, images } }
  return context.hasGivenTraffic ? traced : withTracedTraffic(traced, matches, traces)
}

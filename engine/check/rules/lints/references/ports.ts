/**
 * Reports references to a port that the Service or the Pods do not have. A monitor is a ServiceMonitor or PodMonitor of the Prometheus
 * Operator.
 */

import { containersOf } from '../../../../api/pod-template.ts'
import type { ContainerPort, Service } from '../../../../api/types.generated.ts'
import { missingPartsOf } from '../../../../links/resolve.ts'
import { didYouMean } from '../../../../std/did-you-mean.ts'
import { unique } from '../../../../std/lists.ts'
import { joinNames, quote } from '../../../findings/wording.ts'
import { INJECTED_SIDECARS } from '../../../knowledge/injected-sidecars.ts'
import type { LabelledObject } from '../../../load/references/cluster-queries.ts'
import type { Port, ReferenceByName, ReferenceBySelector, SelectedPort } from '../../../load/references/edge.ts'
import { selectorReferenceOf } from '../../../load/references/edges.ts'
import type { ObjectLookup } from '../../../load/references/lookup.ts'
import { kindOf, namespaceOf } from '../../../model/objects/identity.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import type { Workload } from '../../../model/objects/workload.ts'
import { knownService, missingPort } from '../input/cluster-index.ts'
import type { LintContext, LintProblem, LintResult } from '../input/lint.ts'
import type { LintInput } from '../input/lint-input.ts'
import { asContradiction } from './verdicts.ts'
import { lintProblemAt, lookupsOf } from './view.ts'

export const containerPortsOf = (workload: Workload): readonly ContainerPort[] =>
  containersOf(workload).flatMap(({ container }) => container.ports ?? [])

/** `8080 ("http")` */
export const portText = ({ name, containerPort }: ContainerPort): string =>
  name ? `${containerPort} ("${name}")` : `${containerPort}`

const portsOfSelectedService = ({ object }: LabelledObject): NonNullable<Service['spec']['ports']> =>
  (object as Partial<Service>).spec?.ports ?? []

/** Whether a service mesh or a similar webhook is known to add a container or port with this name or number. */
export const isInjectedByWebhook = (name: Port): boolean =>
  INJECTED_SIDECARS.some(({ ports = [], namePart }) =>
    typeof name === 'number' ? ports.includes(name) : name.includes(namePart),
  )

/** @param subject How the message names the Service. */
export function missingServicePort(
  edge: ReferenceByName,
  lintInput: LintInput,
  subject: string,
): readonly LintProblem[] {
  const { from, target, port } = edge
  const service = knownService(lintInput, target.namespace, target.name)
  const problem = service && port && missingPort(service, edge)
  if (!problem) return []
  const meant = service.spec?.ports?.find(({ targetPort }) => targetPort === port.value)
  const fix =
    meant && `Use port ${meant.port}. ${JSON.stringify(port.value)} is its targetPort, which is the port of the Pods.`
  const found = lintProblemAt(port.path, `${subject} ${problem}`, fix)
  if (!meant || kindOf(from) !== 'Ingress') return [found]
  // Upstream: serviceEndpoints in internal/ingress/controller/controller.go of ingress-nginx.
  return [
    {
      ...found,
      impact: 'warning',
      why: 'ingress-nginx also accepts a targetPort here, but Kubernetes does not promise that, and with another controller the route may fail.',
    },
  ]
}

/** The workloads that a monitor scrapes, directly or behind its Services. */
export const scrapedWorkloads = (lookup: ObjectLookup, edge: ReferenceBySelector): readonly Workload[] =>
  unique(
    lookup
      .selected(edge)
      .flatMap(({ manifest }) =>
        edge.kind === 'Service' ? lookup.podsOf(manifest) : (lookup.workloadOf(manifest) ?? []),
      ),
  )

function unknownServicePort(
  services: readonly LabelledObject[],
  { value, path }: SelectedPort,
): readonly LintProblem[] {
  const ports = services.flatMap(portsOfSelectedService)
  const names = unique(ports.flatMap(({ name }) => name ?? []))
  const selected = joinNames(unique(services.map(({ name }) => quote(name))))
  const meant = ports.find(({ port, targetPort }) => [`${port}`, `${targetPort}`].includes(`${value}`))?.name
  const details = [
    names.length > 0 ? `Its ports are named ${joinNames(names.map(quote))}.` : 'Its ports have no names.',
  ]
  const isNumber = /^\d+$/.test(`${value}`)
  const nameIt = 'Give the port of the Service a name, and use that. This field is the name of a port, not its number.'
  const fix = meant ? `Did you mean "${meant}"?` : (didYouMean(`${value}`, names) ?? (isNumber ? nameIt : undefined))
  return [
    lintProblemAt(path, `port "${value}" is not the name of a port of the selected Service ${selected}`, fix, details),
  ]
}

function containerPortFix(ports: readonly ContainerPort[], { value, path }: Omit<SelectedPort, 'of'>): string {
  if (typeof value !== 'string' || !/^\d+$/.test(value))
    return 'Use a port that a container declares, or declare this one.'
  const reason = 'A string in this field is the name of a port, not its number.'
  const numbered = ports.filter(({ containerPort }) => `${containerPort}` === value)
  const name = numbered.find((port) => port.name)?.name
  if (name) return `Use the name "${name}". ${reason}`
  const asNumber = path.at(-1) === 'port' ? `portNumber: ${value}` : `${path.at(-1)}: ${value} without quotes`
  return numbered.length > 0
    ? `Give the port a name and use that, or write ${asNumber}. ${reason}`
    : `Declare the port with a name, and use that. ${reason}`
}

function unknownContainerPort(workloads: readonly Workload[], { value, path }: SelectedPort): readonly LintProblem[] {
  const ports = workloads.flatMap(containerPortsOf)
  if (workloads.length === 0 || isInjectedByWebhook(value)) return []
  const owners = joinNames(unique(workloads.map(({ name }) => quote(name))))
  const message = `${path.at(-1)} ${JSON.stringify(value)} is not a port that the Pods of ${owners} declare`
  const details = [`They declare ${joinNames(unique(ports.map(portText))) || 'no ports'}.`]
  return [lintProblemAt(path, message, containerPortFix(ports, { value, path }), details)]
}

/** Reports a scraped port that no selected object has. Monitors with broad selectors are skipped, as they may select unknown objects. */
export function unknownMonitorPorts(monitor: Manifest, { lintInput }: LintContext): LintResult {
  const edge = selectorReferenceOf(monitor)
  if (edge?.purpose !== 'monitor') return undefined
  const isSpecific = Object.keys(edge.selector.matchLabels ?? {}).length > 0
  // Without `namespaces` the monitor searches the whole cluster, so it must both name labels and be part of a Helm release.
  const selectsOnlyKnownObjects = edge.namespaces
    ? isSpecific || lintInput.isRelease
    : isSpecific && lintInput.isRelease
  if (!selectsOnlyKnownObjects) return undefined
  const { possiblyInCluster, inCluster } = lookupsOf(lintInput)
  const selected = possiblyInCluster.selected(edge)
  return (inCluster.selected(edge).length > 0 ? (edge.ports ?? []) : []).flatMap((port) => {
    const isOfService = port.of === 'Service'
    const workloads = isOfService ? [] : scrapedWorkloads(possiblyInCluster, edge)
    const targets = isOfService ? selected.map(({ object }) => object) : workloads.map(({ spec }) => ({ spec }))
    if (missingPartsOf({ ...edge, kind: isOfService ? 'Service' : 'Pod', ports: [port] }, targets).length === 0)
      return []
    const problems = isOfService ? unknownServicePort(selected, port) : unknownContainerPort(workloads, port)
    // An operator may add objects that the selector matches too.
    const mayMatchOthers = lintInput.mayHaveUnknownObjects(namespaceOf(monitor))
    return problems.map((problem) => (mayMatchOthers ? problem : asContradiction(problem, lintInput)))
  })
}

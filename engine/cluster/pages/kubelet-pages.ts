/**
 * The kubelet's authenticated API (port 10250) and local health check (port 10248).
 *
 * Upstream: pkg/kubelet/server/server.go
 * Left out: system logs, profiling, `/flagz` and `/statusz`. Container logs and exec are served only through the API
 * server.
 */
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../api/types.generated.ts'
import { getObject } from '../../etcd/store.ts'
import { cadvisorMetrics } from '../../metrics/exposition/cadvisor.ts'
import { kubeletMetrics } from '../../metrics/exposition/kubelet.ts'
import { kubeletConfigurationOf } from '../../metrics/exposition/kubelet-configuration.ts'
import { type MeasuredMachine, measured } from '../../metrics/exposition/measured.ts'
import { processMetrics } from '../../metrics/exposition/program.ts'
import { resourceMetrics } from '../../metrics/exposition/resource.ts'
import { summary } from '../../metrics/exposition/summary.ts'
import { recordsIn } from '../../node/kubelet/resting-pod.ts'
import { cohortOf, machineOf, type World } from '../world.ts'
import { type Asked, json, metrics, nothingThere, type Pages, text } from './asked.ts'

const behindClaim =
  (world: World) =>
  ({ metadata }: Pod, claim: string): PersistentVolume | undefined => {
    const { seen } = cohortOf(world, 'kubelets')
    const found = getObject(seen, 'persistentvolumeclaims', `${metadata.namespace}/${claim}`)
    const volume = (found as PersistentVolumeClaim | undefined)?.spec?.volumeName
    return volume === undefined
      ? undefined
      : (getObject(seen, 'persistentvolumes', volume) as PersistentVolume | undefined)
  }

const measuredAt = ({ world, machine }: Asked): MeasuredMachine =>
  measured(machineOf(world, machine), world.now, behindClaim(world))

const SOURCES = { 'kubernetes.io/config.source': 'api' }

/** The kubelet's own Pod list, annotated with each Pod's config source. */
function podsOn({ world, machine }: Asked) {
  const items = recordsIn(machineOf(world, machine)).map(({ pod, status }) => ({
    metadata: { ...pod.metadata, annotations: { ...SOURCES, ...pod.metadata.annotations } },
    spec: pod.spec,
    status,
  }))
  return { kind: 'PodList', apiVersion: 'v1', metadata: {}, items }
}

const PAGES: Readonly<Record<string, Pages>> = {
  '/configz': ({ world, machine }) => json({ kubeletconfig: kubeletConfigurationOf(machineOf(world, machine)) }),
  '/healthz': () => text('ok'),
  '/metrics': (asked) => metrics(kubeletMetrics(measuredAt(asked))),
  '/metrics/cadvisor': (asked) => metrics(cadvisorMetrics(measuredAt(asked))),
  '/metrics/probes': ({ world, machine }) => metrics([processMetrics(machineOf(world, machine).kubelet.startedAt)]),
  '/metrics/resource': (asked) => metrics(resourceMetrics(measuredAt(asked))),
  '/pods': (asked) => json(podsOn(asked)),
  '/stats/summary': (asked) => json(summary(measuredAt(asked)), 1),
}

const HEALTH_PORT = 10_248

export const kubeletPage: Pages = (asked) => {
  const path = asked.path.replace(/(?<=.)\/$/, '')
  const found = asked.port === HEALTH_PORT && path !== '/healthz' ? undefined : PAGES[path]
  return found?.(asked) ?? nothingThere()
}

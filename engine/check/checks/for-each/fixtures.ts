/** Workloads that are pinned to zones, and the verdicts of a Check for each value. */
import { serverYaml, type TrafficCheckResult } from '../traffic/fixtures.ts'

const inZone = (name: string, zone: string) =>
  serverYaml(name, { pod: `nodeSelector: {topology.kubernetes.io/zone: ${zone}}` })
export const isRunning = (selector: string) => `runningPods().labelled('${selector}').size() > 0`
export const valuesOf = ({ expectations }: TrafficCheckResult, index = 0) =>
  expectations[index]!.values!.map(({ value, verdict }) => `${value}: ${verdict}`)

export const ZONE_CRASH = { nodes: '[{count: 6, zones: [a, b, c]}]', steps: '[{forEach: zone, fault: NodeCrash}]' }
export const PINNED = inZone('web', 'b') + inZone('db', 'c')

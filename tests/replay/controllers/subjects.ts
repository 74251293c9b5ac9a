/**
 * The controllers under test in each scenario family. They must be simulated; writes by other controllers that are not
 * simulated are treated as inputs. For a family that is not listed, every controller that wrote is under test.
 */
import type { Line } from './recording.ts'

const CONTROLLERS_UNDER_TEST: Readonly<Record<string, readonly string[]>> = {
  deploy: ['deployment-controller', 'replicaset-controller'],
  rs: ['replicaset-controller'],
  ds: ['daemon-set-controller'],
  pdb: ['disruption-controller'],
  pv: ['persistent-volume-binder', 'pvc-protection-controller', 'pv-protection-controller'],
  attach: ['attachdetach-controller'],
  ephemeral: ['ephemeral-volume-controller'],
  csr: ['certificate-controller'],
  serviceaccount: ['kube-controller-manager'],
  pvc: ['persistent-volume-binder', 'pvc-protection-controller', 'pv-protection-controller'],
  cron: ['cronjob-controller'],
  sts: ['statefulset-controller'],
  job: ['job-controller', 'ttl-after-finished-controller'],
  scaledown: ['replicaset-controller'],
  eps: ['endpointslice-controller', 'endpoint-controller', 'endpointslicemirroring-controller'],
  gc: ['generic-garbage-collector'],
  namespace: ['namespace-controller', 'service-account-controller', 'root-ca-cert-publisher'],
  sched: ['kube-scheduler'],
  node: ['node-controller', 'pod-garbage-collector', 'ttl-controller'],
}

/** Writers that are not counted as controllers. */
const NON_CONTROLLERS: ReadonlySet<string> = new Set([
  'user',
  'kubectl',
  'apiserver',
  'kube-scheduler',
  'kube-controller-manager',
])

const isController = (writer: string): boolean =>
  writer !== '' && !NON_CONTROLLERS.has(writer) && !writer.startsWith('kubelet/')

/** The controllers under test that the simulator does not implement. */
export function missingControllers(
  area: string,
  lines: readonly Line[],
  simulated: ReadonlySet<string>,
): readonly string[] {
  const writers = new Set(lines.flatMap((line) => (line.is === 'step' ? [] : [line.who])))
  const subjects = CONTROLLERS_UNDER_TEST[area]
  return [...writers].filter((writer) => !simulated.has(writer) && (subjects?.includes(writer) ?? isController(writer)))
}

/**
 * Whether the scenario checks anything: a write by a simulated controller or, in a listed family, the absence of
 * writes.
 */
export const isCompared = (area: string, lines: readonly Line[], simulated: ReadonlySet<string>): boolean =>
  area in CONTROLLERS_UNDER_TEST || lines.some((line) => line.is === 'write' && simulated.has(line.who))

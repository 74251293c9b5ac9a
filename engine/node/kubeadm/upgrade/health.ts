/**
 * The health checks before an upgrade: the cluster can run a Job, the control plane Nodes are Ready, and the static Pod
 * manifests exist.
 *
 * Upstream: cmd/kubeadm/app/phases/upgrade/health.go
 */
import type { Draft } from '../../../api/object.ts'
import type { Job, Node } from '../../../api/types.generated.ts'
import { besideOf } from '../../../images/registry/releases.ts'
import { EPOCH, seconds } from '../../../std/time.ts'
import { type Check, judged } from '../preflight.ts'
import { askAsAdmin, type Desk, ownVersion, type Step, type Told } from '../workflow.ts'
import { listed } from './running.ts'

const NAME = 'upgrade-health-check'
const JOBS = '/apis/batch/v1/namespaces/kube-system/jobs'
const ROLE = 'node-role.kubernetes.io/control-plane'

const jobFor = (name: string, version: string): Draft => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name, namespace: 'kube-system' },
  spec: {
    backoffLimit: 0,
    ttlSecondsAfterFinished: 65,
    activeDeadlineSeconds: 65,
    template: {
      spec: {
        restartPolicy: 'Never',
        securityContext: { runAsUser: 999, runAsGroup: 999, runAsNonRoot: true },
        tolerations: [{ key: ROLE, effect: 'NoSchedule' }],
        containers: [{ name: NAME, image: `registry.k8s.io/pause:${besideOf(version).pause}`, args: ['-v'] }],
      },
    },
  },
})

const nodesOf = (desk: Desk): readonly Node[] => listed<Node>(desk, '/api/v1/nodes')

/** The Job is skipped if all Nodes are unschedulable. */
const createJob: Step = (desk) => {
  const job = `${NAME}-${EPOCH + desk.now}`
  const out = '[upgrade] Running cluster health checks\n'
  if (nodesOf(desk).every(({ spec }) => spec?.unschedulable)) return { out, keeps: { job: '' } }
  const { code, message } = askAsAdmin(desk, ['POST', JOBS, jobFor(job, ownVersion(desk))])
  return { out, keeps: { job, ...(code !== 201 && { refused: message }) } }
}

const isDone = (desk: Desk): boolean => {
  const { body } = askAsAdmin(desk, ['GET', `${JOBS}/${desk.notes.job}`])
  const { conditions = [] } = (body as Partial<Job>).status ?? {}
  return conditions.some(({ type, status }) => type === 'Complete' && status === 'True')
}

const PATIENCE = seconds(60)

const isReady = ({ status }: Node): boolean =>
  (status?.conditions ?? []).some(({ type, status: is }) => type === 'Ready' && is === 'True')

function unreadyIn(desk: Desk): string | undefined {
  const names = nodesOf(desk)
    .filter((node) => node.metadata.labels?.[ROLE] !== undefined && !isReady(node))
    .map(({ metadata }) => metadata.name)
  return names.length > 0 ? `there are NotReady control-planes in the cluster: [${names.join(' ')}]` : undefined
}

function missingIn({ files }: Desk): string | undefined {
  const missing = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler']
    .map((name) => `/etc/kubernetes/manifests/${name}.yaml`)
    .filter((path) => !files.stat(path))
  return missing.length > 0 ? `manifest files not found: [${missing.join(' ')}]` : undefined
}

const found = (problem: string | undefined) => () => (problem ? { errors: [problem] } : {})

function jobProblem({ notes }: Desk, isInTime: boolean): string | undefined {
  const { job, refused } = notes
  if (refused) return `could not create Job "${job}" in the namespace "kube-system": ${refused}`
  return isInTime
    ? undefined
    : `Job "${job}" in the namespace "kube-system" did not complete in 1m0s: no condition of type Complete`
}

const judge =
  (prefix: string): Step =>
  (desk): Told => {
    const { job, refused } = desk.notes
    const isInTime = job === '' || refused !== undefined || isDone(desk)
    if (!isInTime && desk.now - desk.since < PATIENCE) return { takes: seconds(1), again: true }
    const checks: readonly Check[] = [
      ['CreateJob', found(jobProblem(desk, isInTime))],
      ['ControlPlaneNodesReady', found(unreadyIn(desk))],
      ['StaticPodManifest', found(missingIn(desk))],
    ]
    return judged(desk, checks, `${prefix}preflight checks failed`)
  }

/** `prefix` starts the error message. */
export const healthy = (prefix: string): readonly Step[] => [createJob, judge(prefix)]

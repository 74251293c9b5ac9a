/**
 * The health checks before an upgrade: the cluster can run a Job, the control plane Nodes are Ready, and the static Pod
 * manifests exist.
 *
 * Upstream: cmd/kubeadm/app/phases/upgrade/health.go
 */

import type { Draft } from '../../../api/object.ts'
import type { Job, Node } from '../../../api/types.generated.ts'
import { CONTROL_PLANE_NODE_ROLE } from '../../../api/well-known-names.ts'
import { componentVersionsOf } from '../../../images/registry/releases.ts'
import { EPOCH, seconds } from '../../../std/time.ts'
import { type Check, runChecks } from '../preflight.ts'
import { callAsAdmin, type KubeadmContext, kubeadmVersionOf, type Step, type StepResult } from '../workflow.ts'
import { listObjects } from './versions.ts'

const NAME = 'upgrade-health-check'
const JOBS = '/apis/batch/v1/namespaces/kube-system/jobs'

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
        tolerations: [{ key: CONTROL_PLANE_NODE_ROLE, effect: 'NoSchedule' }],
        containers: [
          { name: NAME, image: `registry.k8s.io/pause:${componentVersionsOf(version).pause}`, args: ['-v'] },
        ],
      },
    },
  },
})

const nodesOf = (ctx: KubeadmContext): readonly Node[] => listObjects<Node>(ctx, '/api/v1/nodes')

/** The Job is skipped if all Nodes are unschedulable. */
const createJob: Step = (ctx) => {
  const job = `${NAME}-${EPOCH + ctx.now}`
  const out = '[upgrade] Running cluster health checks\n'
  if (nodesOf(ctx).every(({ spec }) => spec?.unschedulable)) return { out, workflowDataPatch: { job: '' } }
  const { code, message } = callAsAdmin(ctx, ['POST', JOBS, jobFor(job, kubeadmVersionOf(ctx))])
  return { out, workflowDataPatch: { job, ...(code !== 201 && { refused: message }) } }
}

const isDone = (ctx: KubeadmContext): boolean => {
  const { body } = callAsAdmin(ctx, ['GET', `${JOBS}/${ctx.workflowData.job}`])
  const { conditions = [] } = (body as Partial<Job>).status ?? {}
  return conditions.some(({ type, status }) => type === 'Complete' && status === 'True')
}

const JOB_TIMEOUT = seconds(60)

const isReady = ({ status }: Node): boolean =>
  (status?.conditions ?? []).some(({ type, status: value }) => type === 'Ready' && value === 'True')

function notReadyError(ctx: KubeadmContext): string | undefined {
  const names = nodesOf(ctx)
    .filter((node) => node.metadata.labels?.[CONTROL_PLANE_NODE_ROLE] !== undefined && !isReady(node))
    .map(({ metadata }) => metadata.name)
  return names.length > 0 ? `there are NotReady control-planes in the cluster: [${names.join(' ')}]` : undefined
}

function missingManifestsError({ files }: KubeadmContext): string | undefined {
  const missing = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler']
    .map((name) => `/etc/kubernetes/manifests/${name}.yaml`)
    .filter((path) => !files.stat(path))
  return missing.length > 0 ? `manifest files not found: [${missing.join(' ')}]` : undefined
}

const checkFor = (problem: string | undefined) => () => (problem ? { errors: [problem] } : {})

function jobError({ workflowData }: KubeadmContext, isInTime: boolean): string | undefined {
  const { job, refused } = workflowData
  if (refused) return `could not create Job "${job}" in the namespace "kube-system": ${refused}`
  return isInTime
    ? undefined
    : `Job "${job}" in the namespace "kube-system" did not complete in 1m0s: no condition of type Complete`
}

const evaluateHealth =
  (prefix: string): Step =>
  (ctx): StepResult => {
    const { job, refused } = ctx.workflowData
    const isInTime = job === '' || refused !== undefined || isDone(ctx)
    if (!isInTime && ctx.now - ctx.since < JOB_TIMEOUT) return { duration: seconds(1), retry: true }
    const checks: readonly Check[] = [
      ['CreateJob', checkFor(jobError(ctx, isInTime))],
      ['ControlPlaneNodesReady', checkFor(notReadyError(ctx))],
      ['StaticPodManifest', checkFor(missingManifestsError(ctx))],
    ]
    return runChecks(ctx, checks, `${prefix}preflight checks failed`)
  }

/** `prefix` starts the error message. */
export const healthCheckSteps = (prefix: string): readonly Step[] => [createJob, evaluateHealth(prefix)]

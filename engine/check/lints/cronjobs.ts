/** Simulates one run of the CronJobs whose Pods might fail for a reason that the manifests determine. */
import type { Container, CronJob, Job, Pod } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { remembered } from '../../std/remembered.ts'
import { treeAt } from '../../std/tree.ts'
import type { Inventory } from './inventory.ts'
import type { Problem } from './lint.ts'
import { allContainers, podsOwnedBy } from './pods.ts'
import { storedObject } from './scene.ts'
import { findStuck, mayExceedQuota, sendRequest, warningAbout, withoutPodName } from './simulate.ts'
import { type Entry, isBuiltIn } from './subjects.ts'

type Reference = { readonly name?: string; readonly key?: string; readonly optional?: boolean } | undefined

function hasMissingReference(world: World, pod: Pod): boolean {
  const isMissing = (resource: string, reference: Reference): boolean => {
    if (!reference?.name || reference.optional) return false
    const object = storedObject(world, resource, pod.metadata.namespace, reference.name)
    return !object || (reference.key !== undefined && treeAt(object, 'data', reference.key) === undefined)
  }
  const lacksVariable = ({ env = [], envFrom = [] }: Container): boolean =>
    env.some(
      ({ valueFrom: from }) =>
        isMissing('configmaps', from?.configMapKeyRef) || isMissing('secrets', from?.secretKeyRef),
    ) ||
    envFrom.some(
      ({ configMapRef, secretRef }) => isMissing('configmaps', configMapRef) || isMissing('secrets', secretRef),
    )
  const lacksVolume = (pod.spec.volumes ?? []).some(
    ({ configMap, secret, persistentVolumeClaim: claim }) =>
      isMissing('configmaps', configMap) ||
      isMissing('secrets', secret && { ...secret, name: secret.secretName ?? '' }) ||
      isMissing('persistentvolumeclaims', claim && { name: claim.claimName }),
  )
  const account = { name: pod.spec.serviceAccountName ?? 'default' }
  return lacksVolume || allContainers(pod).some(lacksVariable) || isMissing('serviceaccounts', account)
}

const SHELL_IMAGE = /^(?:busybox|alpine)(?::|$)/

const NETWORK_USE = /:\/\/|\b(?:curl|wget|nc|nslookup|ping|apk|ssh|telnet)\b/

/** A shell command without network, volumes or referenced variables behaves the same in every cluster. */
const isSelfContained = (pod: Pod): boolean =>
  (pod.spec.volumes ?? []).every(({ emptyDir, name }) => emptyDir || name.startsWith('kube-api-access')) &&
  allContainers(pod).every(
    ({ image = '', command = [], args = [], env = [], envFrom }) =>
      SHELL_IMAGE.test(image) &&
      !NETWORK_USE.test([...command, ...args].join(' ')) &&
      !envFrom &&
      env.every(({ valueFrom }) => !valueFrom),
  )

/** Only for official Docker Hub images is it known which names and tags exist. */
const hasOfficialImage = (pod: Pod): boolean => allContainers(pod).some(({ image = '' }) => !image.includes('/'))

function mayFail(inventory: Inventory, entry: Entry): boolean {
  const { object, pod } = entry
  if (object.kind !== 'CronJob' || !isBuiltIn(object) || !pod || inventory.hasError(entry)) return false
  return hasOfficialImage(pod) || hasMissingReference(inventory.world, pod) || mayExceedQuota(inventory.world, pod)
}

const jobNameOf = ({ metadata }: CronJob): string => `${metadata.name}-trial`

const jobOf = (world: World, cronJob: CronJob): Job | undefined =>
  storedObject(world, 'jobs.batch', cronJob.metadata.namespace, jobNameOf(cronJob))

function createJob(world: World, cronJob: CronJob): World {
  const { metadata, spec } = cronJob.spec.jobTemplate
  const job = { apiVersion: 'batch/v1', kind: 'Job', metadata: { ...metadata, name: jobNameOf(cronJob) }, spec }
  return sendRequest(world, 'POST', `/apis/batch/v1/namespaces/${cronJob.metadata.namespace}/jobs`, job)
}

const START_FAILURE = /^(?:ErrImagePull|ImagePullBackOff|InvalidImageName|CreateContainerConfigError)$/

function podFailure(world: World, pod: Pod): string | undefined {
  const { initContainerStatuses = [], containerStatuses = [], conditions, phase } = pod.status ?? {}
  for (const { name, state, lastState } of [...initContainerStatuses, ...containerStatuses]) {
    const { reason = '', message = '' } = state?.waiting ?? {}
    if (START_FAILURE.test(reason)) return `container "${name}" cannot start: ${reason}: ${message}`
    const exitCode = (state?.terminated ?? lastState?.terminated)?.exitCode
    if (exitCode && isSelfContained(pod)) return `container "${name}" exits with code ${exitCode}`
  }
  const unscheduled = conditions?.find(({ type }) => type === 'PodScheduled')?.message
  const missingClaim = /persistentvolumeclaim "[^"]*" not found/.exec(unscheduled ?? '')?.[0]
  return missingClaim ?? (phase === 'Pending' ? warningAbout(world, pod, ['FailedMount']) : undefined)
}

function failureOf(world: World, cronJob: CronJob): string | undefined {
  const job = jobOf(world, cronJob)
  if (!job) return undefined
  const pods = podsOwnedBy(world, job)
  if (pods.length > 0) return pods.map((pod) => podFailure(world, pod)).find(Boolean)
  const rejection = warningAbout(world, job, ['FailedCreate'])
  return rejection && `its Pod is rejected: ${withoutPodName(rejection)}`
}

/** Once a Pod has started, only a self-contained one can tell us more. */
function isDecided(world: World, cronJob: CronJob): boolean {
  const job = jobOf(world, cronJob)
  if (!job || job.status?.succeeded) return true
  return podsOwnedBy(world, job).some((pod) => pod.status?.phase !== 'Pending' && !isSelfContained(pod))
}

const failedRuns = remembered((inventory: Inventory) => {
  const cronJobs = inventory.entries.filter((entry) => mayFail(inventory, entry)).map(({ object }) => object as CronJob)
  return findStuck(inventory.world, cronJobs, { start: createJob, isDone: isDecided, blockerOf: failureOf })
})

export function cronJobFailure(inventory: Inventory, { metadata }: CronJob): Problem | undefined {
  const cause = failedRuns(inventory).get(metadata.uid)
  return cause === undefined ? undefined : { message: `a simulated run of its Job failed: ${cause}` }
}

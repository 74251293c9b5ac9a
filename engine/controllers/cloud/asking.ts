/**
 * The cloud-controller-manager's client for the cloud provider API. Its controllers act only while the
 * cloud-controller-manager Pod is running.
 */
import type { Draft } from '../../api/object.ts'
import type { Command, View } from '../../client/controller.ts'
import { seconds } from '../../std/time.ts'
import { isRunning } from '../csi/provisioning.ts'
import type { CloudAnswer } from './cloud.ts'

export const CLOUD_API = 'https://api.cloud.example/'

/** Must match the manifest of the cloud-controller-manager add-on. */
const PODS = 'kube-system/app=cloud-controller-manager'

/** `code` is 0 if the cluster has no cloud provider. */
export const askCloud = (view: View, path: string): CloudAnswer =>
  view.answerTo?.(CLOUD_API + path) ?? { code: 0, body: '' }

const LOOK_LATER: Command = { do: 'lookAgain', after: seconds(5) }

/**
 * Runs `plan` if the cloud-controller-manager is running, and otherwise retries later. Does nothing without a cloud
 * provider.
 */
export function whileAtWork(view: View, plan: () => readonly Command[]): readonly Command[] {
  if (askCloud(view, '').code === 0) return []
  return isRunning(view, PODS) ? plan() : [LOOK_LATER]
}

type Terms = Pick<Extract<Command, { do: 'ask' }>, 'onRefusal' | 'otherwise' | 'batch'>

const asking = (verb: 'update' | 'delete', resource: string, name: string, body?: Draft, terms?: Terms): Command => ({
  do: 'ask',
  ask: { verb, resource, name, ...(body && { body }) },
  beyond: true,
  ...terms,
})

export const wish = (resource: string, name: string, body: Draft, terms?: Terms): Command =>
  asking('update', resource, name, body, terms)

export const giveBack = (resource: string, name: string, terms?: Terms): Command =>
  asking('delete', resource, name, undefined, terms)

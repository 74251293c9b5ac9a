/**
 * How the cloud-controller-manager speaks with the provider, and when it does: it is a program in a Pod, and while that does not run, nobody
 * tells the cluster anything about its machines.
 */
import type { Draft } from '../../api/object.ts'
import type { Command, View } from '../../client/controller.ts'
import { seconds } from '../../std/time.ts'
import { isRunning } from '../csi/provisioning.ts'
import type { CloudAnswer } from './cloud.ts'

/** Where the provider's API is. */
export const CLOUD_API = 'https://api.cloud.example/'

/** As the manifest in engine/cluster/presets/add-ons.ts calls it. */
const PODS = 'kube-system/app=cloud-controller-manager'

/** What the provider answers; `code` is 0 where a cluster has none. */
export const askCloud = (view: View, path: string): CloudAnswer =>
  view.answerTo?.(CLOUD_API + path) ?? { code: 0, body: '' }

const LOOK_LATER: Command = { do: 'lookAgain', after: seconds(5) }

/** What is planned when somebody is there to do it; in a cluster without a cloud nobody will ever be. */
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

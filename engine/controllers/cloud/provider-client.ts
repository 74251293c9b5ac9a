/**
 * The cloud-controller-manager's client for the cloud provider API. Its controllers act only while the
 * cloud-controller-manager Pod is running.
 */

import type { Draft } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import type { Command, View } from '../../client/controller.ts'
import { isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { seconds } from '../../std/time.ts'
import { isRunning } from '../csi/provisioning.ts'
import type { CloudResponse } from './provider.ts'

export const CLOUD_API = 'https://api.cloud.example/'

const IMAGE = /cloud-controller-manager(?:[:@]|$)/

/** The add-on's label is indexed. A Pod with other labels, or in another namespace, is recognized by its image. */
const isManagerRunning = (view: View): boolean =>
  isRunning(view, 'kube-system/app=cloud-controller-manager') ||
  view
    .list<Pod>('pods')
    .some((pod) => isPodReady(pod) && pod.spec.containers.some(({ image = '' }) => IMAGE.test(image)))

/** `code` is 0 if the cluster has no cloud provider. */
export const getFromCloud = (view: View, path: string): CloudResponse =>
  view.getAggregated?.(CLOUD_API + path) ?? { code: 0, body: '' }

const REQUEUE_LATER: Command = { kind: 'requeueAfter', after: seconds(5) }

/**
 * Runs `plan` if the cloud-controller-manager is running, and otherwise retries later. Does nothing without a cloud
 * provider.
 */
export function whenRunning(view: View, plan: () => readonly Command[]): readonly Command[] {
  if (getFromCloud(view, '').code === 0) return []
  return isManagerRunning(view) ? plan() : [REQUEUE_LATER]
}

type RequestOptions = Pick<Extract<Command, { kind: 'request' }>, 'onError' | 'fallback' | 'batch'>

const cloudRequest = (
  verb: 'update' | 'delete',
  resource: string,
  name: string,
  body?: Draft,
  options?: RequestOptions,
): Command => ({
  kind: 'request',
  request: { verb, resource, name, ...(body && { body }) },
  toCloudProvider: true,
  ...options,
})

export const putInCloud = (resource: string, name: string, body: Draft, options?: RequestOptions): Command =>
  cloudRequest('update', resource, name, body, options)

export const deleteInCloud = (resource: string, name: string, options?: RequestOptions): Command =>
  cloudRequest('delete', resource, name, undefined, options)

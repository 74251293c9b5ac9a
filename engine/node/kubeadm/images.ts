/**
 * Pulls the control plane images through the CRI.
 *
 * Upstream: cmd/kubeadm/app/images
 */

import { isInvalidReference, parseImage } from '../../images/registry/image-reference.ts'
import { fetchImage, pullTime } from '../../images/registry/registry.ts'
import { seconds } from '../../std/time.ts'
import { RUNTIME_ENDPOINT } from '../host/kubelet-configuration.ts'
import { runtimeConnectionError } from '../host/kubelet-startup.ts'
import { isUp, servicesOf } from '../host/unit-state.ts'
import type { NodeContext } from '../node-context.ts'
import { scheduleNodeStatusUpdate } from '../node-registration.ts'
import { imageOnDisk, withImage } from '../runtime/image-store.ts'
import { type KubeadmContext, nodeContextOf, type StepResult } from './workflow.ts'

/** Returns the connection error if the container runtime is down. */
export const criError = ({ machine }: NodeContext): string | undefined =>
  isUp(servicesOf(machine).containerd)
    ? undefined
    : `failed to create new CRI runtime service: ${runtimeConnectionError(RUNTIME_ENDPOINT)}`

/** Pulls one image, and reports how long that takes. */
export function pullImage(ctx: KubeadmContext, image: string): StepResult {
  const nodeCtx = nodeContextOf(ctx)
  const problem = criError(nodeCtx)
  if (problem) return { fails: problem }
  const reference = parseImage(image)
  if (isInvalidReference(reference)) return { fails: `failed to pull image ${image}: ${reference.problem}` }
  const { images, mirror, identity } = nodeCtx.machine
  if (imageOnDisk(images, reference)) return { takes: seconds(0.1) }
  const fetched = fetchImage(reference, mirror, undefined, identity.nameserver)
  if ('problem' in fetched) return { fails: `failed to pull image ${image}: ${fetched.problem}` }
  nodeCtx.machine = { ...nodeCtx.machine, images: withImage(images, fetched.image, reference.name) }
  scheduleNodeStatusUpdate(nodeCtx)
  return { takes: pullTime(fetched.image) }
}

/** The annotations with which a Node asks for a simulated kubelet: kubefold's own, and KWOK's. */
import type { KubeObject } from '../api/object.ts'

export function requestsKubelet(node: KubeObject | undefined): boolean {
  const annotations = node?.metadata.annotations
  return annotations?.['kubefold/node'] === 'simulated' || annotations?.['kwok.x-k8s.io/node'] === 'fake'
}

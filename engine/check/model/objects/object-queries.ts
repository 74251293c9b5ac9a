/**
 * The questions that a check may ask about the built-in objects of other applications. Every member is a function with plain JSON
 * parameters, so the calls of a check and their answers can be recorded, and are all that its result depends on. Ask the narrowest
 * question, and ask it every time: a cache outside these functions would hide a call.
 */
import type { KubeObject } from '../../../api/object.ts'
import type { LabelSelector, Labels } from '../../../api/selector.ts'
import type { Manifest } from './manifest.ts'
import type { DecodedManifest, Workload } from './workload.ts'

/** The labels of the Pods of a workload. */
export interface PodLabels {
  /** The title of the workload. */
  readonly workload: string
  readonly namespace: string
  readonly labels: Labels
}

/** `kind` is always a built-in kind. The namespace of a cluster-scoped object is empty. */
export interface ObjectQueries {
  /** Any edit changes this answer and so invalidates the cached result of the caller. Use it only to explain a rare problem. */
  readonly allManifests: () => readonly Manifest[]
  readonly all: <T = KubeObject>(kind: string) => readonly DecodedManifest<T>[]
  readonly allInNamespace: <T = KubeObject>(kind: string, namespace: string) => readonly DecodedManifest<T>[]
  /** The objects with this name in any namespace. */
  readonly allNamed: (kind: string, name: string) => readonly DecodedManifest[]
  readonly namesInNamespace: (kind: string, namespace: string) => readonly string[]
  readonly find: <T = KubeObject>(kind: string, namespace: string, name: string) => DecodedManifest<T> | undefined
  readonly has: (kind: string, namespace: string, name: string) => boolean
  /** The workloads of a namespace whose Pods match a selector. */
  readonly selected: (namespace: string, selector: LabelSelector | undefined) => readonly Workload[]
  /** Whether `selected` finds any. */
  readonly hasSelected: (namespace: string, selector: LabelSelector) => boolean
  readonly allPodLabels: () => readonly PodLabels[]
  /** The values of all ConfigMaps that contain the text. */
  readonly configMapValuesWith: (text: string) => readonly string[]
  /** Whether a network policy of Cilium, Calico or the like may apply to the namespace. */
  readonly hasThirdPartyPolicies: (namespace: string) => boolean
}

/**
 * Reads static Pod manifests. The kubelet applies defaults, sets the node name, derives the UID from the content, and
 * appends the node name to the Pod's name.
 *
 * Upstream: pkg/kubelet/config/{file,common}.go
 * Left out: manifests from a URL, PodLists.
 */

import { decodeAs } from '../../../api/decode-body.ts'
import type { FieldError } from '../../../api/field-error.ts'
import type { Draft } from '../../../api/object.ts'
import type { Pod } from '../../../api/types.generated.ts'
import { CONFIG_SEEN_ANNOTATION, CONFIG_SOURCE_ANNOTATION } from '../../../api/well-known-names.ts'
import { refersTo } from '../../../apiserver/node-authorizer.ts'
import { podKind } from '../../../kinds/core/pod/kind.ts'
import { memoizeByString } from '../../../std/cache.ts'
import { sha256 } from '../../../std/digests.ts'
import { isMap } from '../../../std/json-value.ts'
import { visitSorted } from '../../../std/sorted.ts'
import { type Millis, timestamp } from '../../../std/time.ts'
import { parseYaml } from '../../../std/yaml.ts'
import type { Machine } from '../../machine-state.ts'
import { STATIC_POD_PATH } from '../volumes/host-path.ts'

export const CONFIG_HASH = 'kubernetes.io/config.hash'

const POD = { group: '', version: 'v1', kind: 'Pod', type: 'core.v1.Pod' } as const

/** The length of an MD5 hash in hex. */
const ID_LENGTH = 32

const TOLERATE_NO_EXECUTE = { operator: 'Exists', effect: 'NoExecute' } as const

/** Reading manifests has no effects, so it needs only this part of a `NodeContext`. */
interface ManifestContext {
  readonly machine: Machine
  readonly env: { readonly now: Millis }
}

interface ManifestResult {
  readonly path: string
  /** Undefined if the file is not a valid Pod. */
  readonly pod?: Pod
  readonly problem?: string
}

function applyDefaults(ctx: ManifestContext, path: string, draft: Draft): Pod {
  const { name: node } = ctx.machine
  const { metadata, spec } = draft as Partial<Pod>
  const uid = metadata?.uid || sha256(`${JSON.stringify(draft)} host:${node} file:${path}`).slice(0, ID_LENGTH)
  const annotations = {
    ...metadata?.annotations,
    [CONFIG_HASH]: uid,
    [CONFIG_SEEN_ANNOTATION]: timestamp(ctx.env.now),
    [CONFIG_SOURCE_ANNOTATION]: 'file',
  }
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...metadata,
      name: `${metadata?.name ?? ''}-${node}`,
      namespace: metadata?.namespace || 'default',
      uid,
      annotations,
    },
    spec: { ...spec, nodeName: node, tolerations: [...(spec?.tolerations ?? []), TOLERATE_NO_EXECUTE] },
  } as Pod
  return podKind.prepareCreate!(podKind.defaults!(pod), { now: ctx.env.now, user: { name: '' } }) as Pod
}

const formatFieldError = ({ field, message }: FieldError): string => `${field}: ${message}`

/** The API objects that a static Pod may not reference. */
const FORBIDDEN_REFERENCES = ['secrets', 'configmaps', 'persistentvolumeclaims']

function forbiddenReferenceOf({ spec }: Pod): string | undefined {
  if (spec.serviceAccountName) return 'serviceaccounts'
  return FORBIDDEN_REFERENCES.find((resource) => refersTo(spec, resource))
}

/** Decodes a manifest or returns the error. Memoized, because manifests are read repeatedly. */
const decodeManifest = memoizeByString((text: string): Draft | string => {
  const parsed = parseYaml(text)
  if (!parsed.ok) return `couldn't parse as pod(yaml: ${parsed.problem.fullMessage})`
  if (!isMap(parsed.value) || !parsed.value.kind)
    return `couldn't parse as pod(Object 'Kind' is missing in '${JSON.stringify(parsed.value)}')`
  if (parsed.value.kind !== 'Pod') return `couldn't parse as pod(invalid pod: ${JSON.stringify(parsed.value)})`
  const { object, error } = decodeAs(POD, parsed.value as Draft, 'Ignore')
  return error === undefined ? object : `couldn't parse as pod(${error})`
})

function loadManifest(ctx: ManifestContext, path: string, text: string): ManifestResult {
  const draft = decodeManifest(text)
  if (typeof draft === 'string') return { path, problem: `${path}: ${draft}, please check config file` }
  const pod = applyDefaults(ctx, path, draft)
  const errors = podKind.validate!(pod)
  if (errors.length > 0) return { path, problem: `invalid pod: [${errors.map(formatFieldError).join(' ')}]` }
  const resource = forbiddenReferenceOf(pod)
  return resource ? { path, problem: `static pods may not reference ${resource}` } : { path, pod }
}

/** Empty if the kubelet runs no static Pods. */
export const staticPodPathOf = ({ kubelet }: Machine): string => kubelet.settings?.staticPodPath ?? STATIC_POD_PATH

/** Reads every file in the manifest directory, except for hidden files and subdirectories. */
export function manifestsOf(ctx: ManifestContext): readonly ManifestResult[] {
  const found: ManifestResult[] = []
  const from = `${staticPodPathOf(ctx.machine)}/`
  if (from === '/') return found
  visitSorted(
    ctx.machine.files,
    ({ kind, text }, path) => {
      const name = path.slice(from.length)
      if (kind === 'file' && !name.startsWith('.') && !name.includes('/')) found.push(loadManifest(ctx, path, text))
    },
    from,
    `${from}\uffff`,
  )
  return found
}

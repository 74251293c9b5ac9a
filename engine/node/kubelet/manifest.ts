/**
 * Reads static Pod manifests. The kubelet applies defaults, sets the node name, derives the UID from the content, and
 * appends the node name to the Pod's name.
 *
 * Upstream: pkg/kubelet/config/{file,common}.go
 * Left out: manifests from a URL, PodLists, a custom staticPodPath.
 */
import { readAs } from '../../api/decode-body.ts'
import type { Draft } from '../../api/object.ts'
import type { Problem } from '../../api/problem.ts'
import type { Pod } from '../../api/types.generated.ts'
import { refersTo } from '../../apiserver/node-authorizer.ts'
import { podKind } from '../../kinds/core/pod/kind.ts'
import { sha256 } from '../../std/digests.ts'
import { rememberedByText } from '../../std/remembered.ts'
import { visitSorted } from '../../std/sorted.ts'
import { timestamp } from '../../std/time.ts'
import { isMap } from '../../std/tree.ts'
import { parseYaml } from '../../std/yaml.ts'
import type { Turn } from '../turn.ts'
import { MANIFESTS } from './host-path.ts'

export const CONFIG_HASH = 'kubernetes.io/config.hash'

const POD = { group: '', version: 'v1', kind: 'Pod', type: 'core.v1.Pod' } as const

/** The length of an MD5 hash in hex. */
const ID_LENGTH = 32

const EVERYWHERE = { operator: 'Exists', effect: 'NoExecute' } as const

interface Found {
  readonly path: string
  /** Undefined if the file is not a valid Pod. */
  readonly pod?: Pod
  readonly problem?: string
}

function placed(turn: Turn, path: string, draft: Draft): Pod {
  const { name: node } = turn.machine
  const { metadata, spec } = draft as unknown as Pod
  const uid = metadata?.uid || sha256(`${JSON.stringify(draft)} host:${node} file:${path}`).slice(0, ID_LENGTH)
  const annotations = {
    ...metadata?.annotations,
    [CONFIG_HASH]: uid,
    'kubernetes.io/config.seen': timestamp(turn.at.now),
    'kubernetes.io/config.source': 'file',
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
    spec: { ...spec, nodeName: node, tolerations: [...(spec?.tolerations ?? []), EVERYWHERE] },
  } as Pod
  return podKind.prepareCreate!(podKind.defaults!(pod), { now: turn.at.now, user: { name: '' } }) as Pod
}

const told = ({ field, message }: Problem): string => `${field}: ${message}`

/** The API objects that a static Pod may not reference. */
const OF_API = ['secrets', 'configmaps', 'persistentvolumeclaims']

function referenceIn({ spec }: Pod): string | undefined {
  if (spec.serviceAccountName) return 'serviceaccounts'
  return OF_API.find((resource) => refersTo(spec, resource))
}

/** Decodes a manifest or returns the error. Memoized, because manifests are read repeatedly. */
const draftIn = rememberedByText((text: string): Draft | string => {
  const parsed = parseYaml(text)
  if (!parsed.ok) return `couldn't parse as pod(yaml: ${parsed.problem.says})`
  if (!isMap(parsed.value) || !parsed.value.kind)
    return `couldn't parse as pod(Object 'Kind' is missing in '${JSON.stringify(parsed.value)}')`
  if (parsed.value.kind !== 'Pod') return `couldn't parse as pod(invalid pod: ${JSON.stringify(parsed.value)})`
  const { object, error } = readAs(POD, parsed.value as Draft, 'Ignore')
  return error === undefined ? object : `couldn't parse as pod(${error})`
})

function podIn(turn: Turn, path: string, text: string): Found {
  const draft = draftIn(text)
  if (typeof draft === 'string') return { path, problem: `${path}: ${draft}, please check config file` }
  const pod = placed(turn, path, draft)
  const problems = podKind.validate!(pod)
  if (problems.length > 0) return { path, problem: `invalid pod: [${problems.map(told).join(' ')}]` }
  const resource = referenceIn(pod)
  return resource ? { path, problem: `static pods may not reference ${resource}` } : { path, pod }
}

/** Reads every file in the manifest directory, except for hidden files and subdirectories. */
export function manifestsOf(turn: Turn): readonly Found[] {
  const found: Found[] = []
  const from = `${MANIFESTS}/`
  visitSorted(
    turn.machine.files,
    ({ kind, text }, path) => {
      const name = path.slice(from.length)
      if (kind === 'file' && !name.startsWith('.') && !name.includes('/')) found.push(podIn(turn, path, text))
    },
    from,
    `${from}\uffff`,
  )
  return found
}

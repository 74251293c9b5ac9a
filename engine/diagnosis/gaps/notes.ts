/**
 * Notes on the settings of an object that have another effect in kubefold than their author may expect. For example, the label
 * `istio-injection` adds no sidecar, because kubefold does not model Istio. The course's terminal and `why` both show these notes.
 */

import { controllerOf, type KubeObject } from '../../api/object.ts'
import type { PersistentVolume, Pod, Service } from '../../api/types.generated.ts'
import { isPublicHost } from '../../cluster/internet.ts'
import { normalizePath } from '../../images/file-tree.ts'
import { hasOwnNodeName } from '../../kinds/core/pod/pod-state.ts'
import { standardPathType } from '../../node/host/standard-paths.ts'
import { type Bilingual, bilingual } from '../../std/bilingual.ts'

/** Labels and annotations that ask a third-party controller or webhook to act. */
const THIRD_PARTY_KEY =
  /^istio-injection$|(?:^|\.)(?:istio\.io|linkerd\.io|cert-manager\.io|hashicorp\.com|dapr\.io|stakater\.com|opentelemetry\.io|external-dns\.alpha\.kubernetes\.io)\//

const thirdPartyNotes = ({ metadata }: KubeObject): readonly Bilingual[] =>
  Object.keys({ ...metadata.labels, ...metadata.annotations })
    .filter((key) => THIRD_PARTY_KEY.test(key))
    .map((key) =>
      bilingual(
        `kubefold does not model the software that acts on the label or annotation ${key}.`,
        `kubefold 没有模拟处理标签或注解 ${key} 的软件。`,
      ),
    )

function externalNameNotes({ spec }: Service): readonly Bilingual[] {
  const name = spec.externalName?.replace(/\.$/, '') ?? ''
  if (!isPublicHost(name)) return []
  return [
    bilingual(
      `kubefold does not model the internet, so no public DNS server resolves the ExternalName ${name}.`,
      `kubefold 没有模拟互联网，因此没有公共 DNS 服务器来解析 ExternalName ${name}。`,
    ),
  ]
}

/**
 * Notes on a hostPath that is a socket or a standard path of a real node, whose contents a simulated node lacks. The Pods in `kube-`
 * namespaces get none: add-ons also mount such paths, but their models do not read them.
 */
const emptyHostPathNotes = ({ metadata, spec: { volumes = [] } }: Pod): readonly Bilingual[] =>
  (metadata.namespace?.startsWith('kube-') ? [] : volumes)
    .flatMap(({ hostPath }) => hostPath ?? [])
    .filter(({ path, type }) => type === 'Socket' || standardPathType(normalizePath(path)))
    .map(({ path }) =>
      bilingual(
        `kubefold does not model the contents of the hostPath ${path}.`,
        `kubefold 没有模拟 hostPath ${path} 中的内容。`,
      ),
    )

export const notesAbout = (object: KubeObject): readonly Bilingual[] => [
  ...(object.kind === 'Service' ? externalNameNotes(object as Service) : []),
  ...(object.kind === 'Pod' ? emptyHostPathNotes(object as Pod) : []),
  ...thirdPartyNotes(object),
]

/**
 * The hostPath of a Pod or a PersistentVolume that is not tied to one node, so that its contents depend on where a Pod is scheduled.
 * Undefined for the Pods of a DaemonSet and of the cluster's own namespaces, which intend that.
 */
export function unpinnedHostPathOf(object: KubeObject): string | undefined {
  if (object.kind === 'PersistentVolume') {
    const { hostPath, nodeAffinity } = (object as PersistentVolume).spec
    return nodeAffinity ? undefined : hostPath?.path
  }
  const { metadata, spec } = object as Pod
  const isMeant = /^(?:kube-|local-path-)/.test(metadata.namespace ?? '') || controllerOf(object)?.kind === 'DaemonSet'
  if (object.kind !== 'Pod' || isMeant || hasOwnNodeName(object as Pod)) return undefined
  if (spec.nodeSelector || spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution) return undefined
  return spec.volumes?.find(({ hostPath }) => hostPath)?.hostPath?.path
}

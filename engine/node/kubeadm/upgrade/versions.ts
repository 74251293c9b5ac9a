/** Finds the versions of running components, from Pod image tags and Node status. */
import type { Draft } from '../../../api/object.ts'
import type { Deployment, Node, Pod } from '../../../api/types.generated.ts'
import { callAsAdmin, type KubeadmContext } from '../workflow.ts'

export interface ComponentVersion {
  readonly node: string
  readonly version: string
}

export const listObjects = <Kind>(ctx: KubeadmContext, path: string): readonly Kind[] => {
  const { items = [] } = callAsAdmin(ctx, ['GET', path]).body as { readonly items?: readonly Kind[] }
  return items
}

const tagOf = (image = ''): string => image.slice(image.lastIndexOf(':') + 1)

const byVersion = (one: ComponentVersion, other: ComponentVersion): number => (one.version < other.version ? -1 : 1)

export const KUBE_SYSTEM_PATH = '/api/v1/namespaces/kube-system'

export const componentPods = (ctx: KubeadmContext, component: string): readonly Pod[] =>
  listObjects<Pod>(ctx, `${KUBE_SYSTEM_PATH}/pods?labelSelector=component%3D${component}`)

export const versionsOf = (ctx: KubeadmContext, component: string): readonly ComponentVersion[] =>
  componentPods(ctx, component)
    .map(({ spec }) => ({ node: spec.nodeName ?? '', version: tagOf(spec.containers[0]?.image) }))
    .sort(byVersion)

export const kubeletsOf = (ctx: KubeadmContext): readonly ComponentVersion[] =>
  listObjects<Node>(ctx, '/api/v1/nodes')
    .map(({ metadata, status }) => ({ node: metadata.name, version: status?.nodeInfo?.kubeletVersion ?? '' }))
    .sort(byVersion)

export function deployedCoredns(ctx: KubeadmContext): Deployment['spec'] | undefined {
  const { body } = callAsAdmin(ctx, ['GET', '/apis/apps/v1/namespaces/kube-system/deployments/coredns'])
  return (body as Partial<Deployment>).spec
}

export const corednsVersion = (ctx: KubeadmContext): string =>
  tagOf(deployedCoredns(ctx)?.template.spec?.containers[0]?.image)

export const serverVersionOf = (ctx: KubeadmContext): string =>
  String((callAsAdmin(ctx, ['GET', '/version']).body as Draft).gitVersion ?? '')

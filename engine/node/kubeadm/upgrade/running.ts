/** Finds the versions of running components, from Pod image tags and Node status. */
import type { Draft } from '../../../api/object.ts'
import type { Deployment, Node, Pod } from '../../../api/types.generated.ts'
import { askAsAdmin, type Desk } from '../workflow.ts'

export interface Running {
  readonly node: string
  readonly version: string
}

export const listed = <Kind>(desk: Desk, path: string): readonly Kind[] => {
  const { items = [] } = askAsAdmin(desk, ['GET', path]).body as { readonly items?: readonly Kind[] }
  return items
}

const tagOf = (image = ''): string => image.slice(image.lastIndexOf(':') + 1)

const byVersion = (one: Running, other: Running): number => (one.version < other.version ? -1 : 1)

export const SYSTEM = '/api/v1/namespaces/kube-system'

export const componentPods = (desk: Desk, component: string): readonly Pod[] =>
  listed<Pod>(desk, `${SYSTEM}/pods?labelSelector=component%3D${component}`)

export const versionsOf = (desk: Desk, component: string): readonly Running[] =>
  componentPods(desk, component)
    .map(({ spec }) => ({ node: spec.nodeName ?? '', version: tagOf(spec.containers[0]?.image) }))
    .sort(byVersion)

export const kubeletsOf = (desk: Desk): readonly Running[] =>
  listed<Node>(desk, '/api/v1/nodes')
    .map(({ metadata, status }) => ({ node: metadata.name, version: status?.nodeInfo?.kubeletVersion ?? '' }))
    .sort(byVersion)

export function corednsVersion(desk: Desk): string {
  const { body } = askAsAdmin(desk, ['GET', '/apis/apps/v1/namespaces/kube-system/deployments/coredns'])
  return tagOf((body as Partial<Deployment>).spec?.template.spec?.containers[0]?.image)
}

export const serverVersionOf = (desk: Desk): string =>
  String((askAsAdmin(desk, ['GET', '/version']).body as Draft).gitVersion ?? '')

/**
 * The sentence that follows the statement that an object is missing, such as "There is one named `app-config`." It is empty if nothing
 * resembles that object.
 */

import type { NearObject } from '../model/near-object.ts'
import { code } from './cause-text.ts'

export function nearEn(near: NearObject | undefined): string {
  if (!near) return ''
  if (near.type === 'other-kind') return ` An object of that name has the kind ${near.kind}.`
  if (near.type === 'other-namespace')
    return ` There is one in namespace ${code(near.namespace!)}, which this reference does not reach.`
  if (near.type !== 'hashed-name' && near.type !== 'hashed-in-other-namespace')
    return ` There is one named ${code(near.name)}.`
  const place = 'namespace' in near ? ` in namespace ${code(near.namespace)}` : ''
  return ` kustomize has generated it as ${code(near.name)}${place}, and adds that hash only to references in the same kustomization and namespace.`
}

export function nearZh(near: NearObject | undefined): string {
  if (!near) return ''
  if (near.type === 'other-kind') return `存在一个同名的 ${near.kind}。`
  if (near.type === 'other-namespace') return `命名空间 ${code(near.namespace!)} 中有同名对象，但这个引用并不指向那里。`
  if (near.type !== 'hashed-name' && near.type !== 'hashed-in-other-namespace')
    return `存在一个名为 ${code(near.name)} 的同类对象。`
  const place = 'namespace' in near ? `在命名空间 ${code(near.namespace)} 中` : ''
  return `kustomize ${place}生成的名称是 ${code(near.name)}，而它只会给同一 kustomization、同一命名空间中的引用加上这个哈希。`
}

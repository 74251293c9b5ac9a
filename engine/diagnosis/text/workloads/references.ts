/** The texts for a ConfigMap, Secret or key that a Pod refers to and that does not exist. */

import type { ReferenceCause } from '../../model/causes/workloads.ts'
import type { Link } from '../../model/chain.ts'
import { intendedNameOf } from '../../model/near-object.ts'
import { type CauseTexts, code, named } from '../cause-text.ts'
import { nearEn, nearZh } from '../near-object.ts'
import { changeEn, changeZh, listEn, listZh } from '../places.ts'

type MissingObject = Extract<ReferenceCause, { readonly type: 'referenced-object-missing' }>

const whatExistsEn = ({ kind, near, existing }: MissingObject): string =>
  near || existing.length === 0 ? nearEn(near) : ` The ${kind}s there are ${listEn(existing)}.`

const whatExistsZh = ({ kind, near, existing }: MissingObject): string =>
  near || existing.length === 0 ? nearZh(near) : `现有的 ${kind} 是 ${listZh(existing)}。`

function fixEn(cause: MissingObject, link: Link): string {
  const meant = intendedNameOf(cause.near)
  if (meant) return changeEn(`Use the name ${code(meant)}.`, link)
  if (cause.near?.type === 'hashed-in-other-namespace')
    return `Give the generator in the kustomization the namespace ${code(cause.namespace)}.`
  return `Create ${named(cause)} in namespace ${code(cause.namespace)}, or refer to an object that exists there.`
}

function fixZh(cause: MissingObject, link: Link): string {
  const meant = intendedNameOf(cause.near)
  if (meant) return changeZh(`请改用名称 ${code(meant)}。`, link)
  if (cause.near?.type === 'hashed-in-other-namespace')
    return `请把 kustomization 中生成器的命名空间设为 ${code(cause.namespace)}。`
  return `请在命名空间 ${code(cause.namespace)} 中创建 ${named(cause)}，或引用其中已有的对象。`
}

export const REFERENCE_TEXTS: CauseTexts<ReferenceCause> = {
  'referenced-object-missing': {
    lesson: 'configuration/configmaps-and-secrets',
    en: (cause, link) => ({
      statement: `The Pod needs ${named(cause)}, which does not exist in namespace ${code(cause.namespace)}.${whatExistsEn(cause)}`,
      fix: fixEn(cause, link),
    }),
    'zh-cn': (cause, link) => ({
      statement: `Pod 需要 ${named(cause)}，但命名空间 ${code(cause.namespace)} 中没有它。${whatExistsZh(cause)}`,
      fix: fixZh(cause, link),
    }),
  },
  'referenced-key-missing': {
    lesson: 'configuration/configmaps-and-secrets',
    en: ({ kind, name, key, similarKey, existing }, link) => ({
      statement: `The Pod needs the key ${code(key)} of ${named({ kind, name })}, which has ${existing.length > 0 ? `only ${listEn(existing)}` : 'no keys'}.`,
      fix: changeEn(`Add the key to the ${kind}, or use ${similarKey ? code(similarKey) : 'a key that it has'}.`, link),
    }),
    'zh-cn': ({ kind, name, key, similarKey, existing }, link) => ({
      statement: `Pod 需要 ${named({ kind, name })} 的键 ${code(key)}，但其中${existing.length > 0 ? `只有 ${listZh(existing)}` : '没有任何键'}。`,
      fix: changeZh(`请把该键添加到 ${kind} 中，或改用${similarKey ? ` ${code(similarKey)}` : '已有的键'}。`, link),
    }),
  },
}

/** Why the API server does not serve the kind of an object. */

import { code } from '../../text/cause-text.ts'
import type { CauseDefinitions } from '../definition.ts'

export type KindCause =
  | { readonly type: 'kind-in-other-version'; readonly kind: string; readonly given: string; readonly served: string }
  | { readonly type: 'kind-misspelt'; readonly kind: string; readonly similar: string; readonly served: string }
  | { readonly type: 'kind-not-served'; readonly kind: string; readonly apiVersion: string; readonly isCustom: boolean }

export const KIND_CAUSES: CauseDefinitions<KindCause> = {
  'kind-in-other-version': {
    lesson: 'api/apply',
    en: ({ kind, given, served }) => ({
      statement: `This cluster serves the kind ${code(kind)} in ${code(served)}, not in ${code(given)}.`,
      fix: `Write ${code(`apiVersion: ${served}`)}. In a manifest for an older version, some fields may have to change too.`,
    }),
    'zh-cn': ({ kind, given, served }) => ({
      statement: `本集群在 ${code(served)} 中提供 ${code(kind)}，而不是 ${code(given)}。`,
      fix: `写成 ${code(`apiVersion: ${served}`)}。如果清单是为旧版本编写的，部分字段可能也要修改。`,
    }),
  },
  'kind-misspelt': {
    lesson: 'api/apply',
    en: ({ kind, similar, served }) => ({
      statement: `There is no kind ${code(kind)}; the nearest is ${code(similar)}.`,
      fix: `Write ${code(`kind: ${similar}`)} with ${code(`apiVersion: ${served}`)}. Upper and lower case matter.`,
    }),
    'zh-cn': ({ kind, similar, served }) => ({
      statement: `不存在类别 ${code(kind)}；最接近的是 ${code(similar)}。`,
      fix: `写成 ${code(`kind: ${similar}`)} 和 ${code(`apiVersion: ${served}`)}。注意区分大小写。`,
    }),
  },
  'kind-not-served': {
    lesson: 'extending/custom-resources',
    en: ({ kind, apiVersion, isCustom }) => ({
      statement: `This cluster has no kind ${code(kind)} in ${code(apiVersion)}${isCustom ? ', because no CustomResourceDefinition defines it' : ' or in any other version'}.`,
      fix: isCustom
        ? 'Apply its CustomResourceDefinition first. It usually comes with an operator or an add-on.'
        : 'Choose a kind that `kubectl api-resources` lists.',
    }),
    'zh-cn': ({ kind, apiVersion, isCustom }) => ({
      statement: `本集群的 ${code(apiVersion)} 中没有类别 ${code(kind)}${isCustom ? '，因为没有 CustomResourceDefinition 定义它' : '，其他版本中也没有'}。`,
      fix: isCustom
        ? '先应用它的 CustomResourceDefinition。它通常随 Operator 或插件一起提供。'
        : '选用 `kubectl api-resources` 列出的类别。',
    }),
  },
}

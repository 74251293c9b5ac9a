/**
 * The causes for which the API server refuses a valid object because of the one that it already stores. For example, `kubectl create`
 * fails if an object of that name exists. Each cause has its data and its sentences here, in the format of `../definition.ts`.
 */

import { code, named } from '../../text/cause-text.ts'
import type { CauseDefinitions } from '../definition.ts'

export type ConflictCause =
  | { readonly type: 'already-exists'; readonly kind: string; readonly name: string; readonly isTerminating: boolean }
  | { readonly type: 'stale-resource-version'; readonly kind: string; readonly name: string }
  | { readonly type: 'field-manager-conflict'; readonly manager: string; readonly paths: readonly string[] }

export const CONFLICT_CAUSES: CauseDefinitions<ConflictCause> = {
  'already-exists': {
    lesson: 'api/apply',
    en: (cause) => ({
      statement: `${named(cause)} already exists${cause.isTerminating ? ' and is still being deleted' : ''}, so another with that name cannot be created.`,
      fix: cause.isTerminating
        ? 'Wait until it is gone, and try again.'
        : 'To change it, use `kubectl apply` or `kubectl edit`. To start again, delete it first. Or choose another name.',
    }),
    'zh-cn': (cause) => ({
      statement: `${named(cause)} 已存在${cause.isTerminating ? '且仍在删除中' : ''}，所以不能再创建同名对象。`,
      fix: cause.isTerminating
        ? '等它删除完毕后重试。'
        : '要修改它，用 `kubectl apply` 或 `kubectl edit`；要重来，先删除它；也可以换一个名称。',
    }),
  },
  'stale-resource-version': {
    lesson: 'api/apply',
    en: (cause) => ({
      statement: `${named(cause)} has changed since your copy was read, so the \`resourceVersion\` in your copy is out of date.`,
      fix: 'Get the object again and repeat your change, or remove `metadata.resourceVersion` from the file.',
    }),
    'zh-cn': (cause) => ({
      statement: `${named(cause)} 在你读取副本之后发生了变化，副本中的 \`resourceVersion\` 已过期。`,
      fix: '重新获取对象后再修改，或从文件中删除 `metadata.resourceVersion`。',
    }),
  },
  'field-manager-conflict': {
    lesson: 'api/apply',
    en: ({ manager, paths }) => ({
      statement: `Server-side apply would change fields that the field manager ${code(manager)} owns: ${paths.map(code).join(', ')}.`,
      fix: 'Remove these fields from the manifest, or take them over with `--force-conflicts`.',
    }),
    'zh-cn': ({ manager, paths }) => ({
      statement: `服务器端应用会修改归字段管理器 ${code(manager)} 所有的字段：${paths.map(code).join('、')}。`,
      fix: '从清单中删除这些字段，或用 `--force-conflicts` 接管它们。',
    }),
  },
}

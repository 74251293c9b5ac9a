/** The causes of a request that the API server accepts and should refuse: RBAC grants it, or no admission check stops it. */

import { joinWords } from '../../../std/sentences.ts'
import { code, fullCode, type Language, named } from '../../text/cause-text.ts'
import type { Definitions, NamedObject } from './definition.ts'
import { chineseParagraph, englishParagraph, namesText } from './phrases.ts'

type RbacGrant = {
  readonly type: 'rbac-grants-access'
  /** Who sends the request. */
  readonly user: NamedObject
  readonly binding: NamedObject
  /** The subject of the binding that includes the user. It may be a group. */
  readonly grantee: NamedObject
  readonly boundRole: NamedObject
  /** The role in which the rule is written. It differs from `boundRole` if that one aggregates it. */
  readonly role: NamedObject
  /** `boundRole` aggregates the rule from one of the user's own roles. */
  readonly isAggregated: boolean
  /** Such as `verbs: [get], resources: [secrets]`. */
  readonly rule: string
  /** The names of further bindings that grant the same. */
  readonly otherBindings: readonly string[]
  /** What to change: the rule, a group that Kubernetes fills by itself, or the choice of a built-in role. */
  readonly culprit: 'rule' | 'group' | 'built-in-role'
}

/** An object that could have refused the request, such as a ResourceQuota, with the setting that decides. */
type Guard = {
  readonly object: NamedObject
  readonly setting: string | undefined
}

export type AccessCause = Readonly<
  | RbacGrant
  | { type: 'rule-without-names'; role: NamedObject }
  | { type: 'request-not-guarded' }
  | { type: 'lenient-guards'; guards: readonly Guard[] }
  | { type: 'webhook-skipped'; pod: string; webhook: string; ignoresFailure: boolean }
  | { type: 'refused-for-other-reason'; error: string }
>

const isThroughGroup = ({ grantee, user }: RbacGrant): boolean =>
  grantee.kind === 'Group' && named(grantee) !== named(user)

function grantFix({ culprit, binding, role }: RbacGrant): Readonly<Record<Language, string>> {
  switch (culprit) {
    case 'rule':
      return {
        en: `Narrow that rule of ${named(role)} to the verbs, resources and names that are needed.`,
        'zh-cn': `收窄${named(role)}的这条规则，只保留必需的动作、资源和名称。`,
      }
    case 'group':
      return {
        en: `In ${named(binding)}, replace that group with the subjects that need the role.`,
        'zh-cn': `在${named(binding)}中，把该组换成确实需要这个角色的主体。`,
      }
    case 'built-in-role':
      return {
        en: `Replace ${named(binding)} with a RoleBinding to a Role that lists only what is needed.`,
        'zh-cn': `去掉${named(binding)}，改用RoleBinding绑定一个只包含必需权限的Role。`,
      }
  }
}

const guardText = ({ object, setting }: Guard): string => `${named(object)}${setting ? ` (${code(setting)})` : ''}`

export const ACCESS_CAUSES = {
  'rbac-grants-access': {
    en: (cause) => {
      const { user, binding, grantee, boundRole, role, isAggregated, rule, otherBindings } = cause
      return {
        statement: englishParagraph(
          `${named(binding)} gives ${named(grantee)} the ${named(boundRole)}${binding.kind === 'ClusterRoleBinding' ? ' in every namespace' : ''}, and that role has the rule ${code(rule)}.`,
          isThroughGroup(cause) && `${named(user)} belongs to ${named(grantee)}.`,
          isAggregated && `It aggregates that rule from ${named(role)}, which it selects by its labels.`,
          otherBindings.length > 0 && `It is also granted by ${namesText(otherBindings, 'en')}.`,
        ),
        fix: grantFix(cause).en,
      }
    },
    'zh-cn': (cause) => {
      const { user, binding, grantee, boundRole, role, isAggregated, rule, otherBindings } = cause
      return {
        statement: chineseParagraph(
          `${named(binding)}${binding.kind === 'ClusterRoleBinding' ? '在所有命名空间中' : ''}把${named(boundRole)}授予了${named(grantee)}，而该角色包含规则${code(rule)}。`,
          isThroughGroup(cause) && `${named(user)}属于${named(grantee)}。`,
          isAggregated && `这条规则是按标签从${named(role)}聚合而来的。`,
          otherBindings.length > 0 && `${namesText(otherBindings, 'zh-cn')}也授予了该权限。`,
        ),
        fix: grantFix(cause)['zh-cn'],
      }
    },
  },
  'rule-without-names': {
    reportedAs: 'rbac-grants-access',
    en: ({ role }) => ({
      statement: 'A rule whose `resourceNames` is missing or empty applies to objects of every name.',
      fix: `In that rule of ${named(role)}, list the objects that are needed in \`resourceNames\`. If none is needed, remove the rule.`,
    }),
    'zh-cn': ({ role }) => ({
      statement: '规则的`resourceNames`缺失或为空时，它适用于任何名称的对象。',
      fix: `在${named(role)}的这条规则中，用\`resourceNames\`列出需要的对象。如果一个也不需要，请删除该规则。`,
    }),
  },
  'request-not-guarded': {
    en: () => ({
      statement:
        'Nothing guards against this request: no Pod Security level, admission policy, quota or disruption budget applies to it.',
      fix: 'Add the guard that should refuse it, in the namespace of the request.',
    }),
    'zh-cn': () => ({
      statement: '没有任何机制拦截这个请求：没有适用于它的Pod安全级别、准入策略、配额或干扰预算。',
      fix: '在请求所在的命名空间中添加应当拒绝它的策略。',
    }),
  },
  'lenient-guards': {
    reportedAs: 'request-not-guarded',
    en: ({ guards }) => ({
      statement: `Only ${joinWords(guards.map(guardText), 'and')} could have stopped the request, and that setting lets it pass.`,
      fix: 'Make that setting cover this request, and enforce it: a warning or an audit entry refuses nothing.',
    }),
    'zh-cn': ({ guards }) => ({
      statement: `能拦截这个请求的只有${guards.map(guardText).join('、')}，而该设置放行了它。`,
      fix: '让该设置覆盖这个请求，并强制执行：警告和审计记录不会拒绝任何请求。',
    }),
  },
  'webhook-skipped': {
    reportedAs: 'request-not-guarded',
    en: ({ pod, webhook, ignoresFailure }) => ({
      statement: `${code(pod)} was created without the approval of the webhook ${code(webhook)}, ${ignoresFailure ? 'which is down and has `failurePolicy: Ignore`' : 'whose rules, selectors or conditions leave it out'}.`,
      fix: 'Let the webhook match the creation of these Pods, with `failurePolicy: Fail`.',
    }),
    'zh-cn': ({ pod, webhook, ignoresFailure }) => ({
      statement: `${code(pod)}未经Webhook ${code(webhook)}批准就被创建了，因为${ignoresFailure ? '该Webhook不可用，且设置了`failurePolicy: Ignore`' : '该Webhook的规则、选择算符或条件没有包含它'}。`,
      fix: '让该Webhook匹配这些Pod的创建请求，并设置`failurePolicy: Fail`。',
    }),
    effect: { en: 'does not check the new Pod', 'zh-cn': '没有检查新的Pod' },
  },
  'refused-for-other-reason': {
    en: ({ error }) => ({ statement: `Something else refuses it first: ${fullCode(error)}.` }),
    'zh-cn': ({ error }) => ({ statement: `它先因别的原因被拒绝了：${fullCode(error)}。` }),
  },
} satisfies Definitions<AccessCause>

/** The text of the RBAC picture. */
const en = {
  title: 'Permissions by subject and verb',
  verb: 'Who can',
  resource: 'Resource',
  namespace: 'Namespace',
  subject: 'Subject',
  allowed: 'allowed',
  limited: 'allowed for some names',
  denied: 'denied',
  clusterWide: 'in the whole cluster',
  noBinding: 'No binding grants this',
  defaultDeny: 'RBAC denies every request that no rule allows.',
  columns: ['Subject', 'Result', 'Binding', 'Role', 'All allowed verbs'],
  inNamespace: (namespace: string) => `in namespace ${namespace}`,
  through: (group: string) => `through the group ${group}`,
  can: (name: string, action: string) => `${name} can ${action}`,
  canSome: (name: string, action: string) => `${name} can ${action}, but only those in resourceNames`,
  cannot: (name: string, action: string) => `${name} cannot ${action}`,
  hidden: (count: number) => `System subjects that are also allowed, and not shown: ${count}.`,
  groups: 'A user also has the permissions of the groups in their credentials.',
  dangling: (binding: string, role: string) => `The binding ${binding} grants nothing, because ${role} does not exist.`,
}

const zh: typeof en = {
  title: '按主体和动词列出的权限',
  verb: '谁可以',
  resource: '资源',
  namespace: '命名空间',
  subject: '主体',
  allowed: '允许',
  limited: '仅允许部分名称',
  denied: '拒绝',
  clusterWide: '作用于整个集群',
  noBinding: '没有绑定授予此权限',
  defaultDeny: 'RBAC 会拒绝所有未被规则允许的请求。',
  columns: ['主体', '结果', '绑定', '角色', '允许的全部动词'],
  inNamespace: (namespace) => `作用于命名空间 ${namespace}`,
  through: (group) => `通过组 ${group}`,
  can: (name, action) => `${name} 可以执行 ${action}`,
  canSome: (name, action) => `${name} 可以执行 ${action}，但仅限 resourceNames 中的对象`,
  cannot: (name, action) => `${name} 不能执行 ${action}`,
  hidden: (count) => `另有 ${count} 个系统主体也有此权限，未显示。`,
  groups: '用户还拥有其凭据中所列各组的权限。',
  dangling: (binding, role) => `绑定 ${binding} 不授予任何权限，因为 ${role} 不存在。`,
}

export type RbacStrings = typeof en

export const STRINGS = { en, 'zh-cn': zh } as const

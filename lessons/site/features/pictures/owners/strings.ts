/** The text of the tree of owners. */
const EN = {
  title: 'Owners and dependents',
  columns: ['Object', 'State', 'Owner', 'Finalizers'],
  deleted: 'deleted',
  missingOwner: (name: string) => `${name}, which no longer exists`,
  more: (count: number) => `and ${count} more`,
  legend: 'An arrow points to an owner.',
  dangling: 'Red: the garbage collector deletes the dependent.',
  collector: 'Garbage collector',
  reads: 'follows each arrow to the owner',
  acts: 'acts',
  applies: 'now',
  rules: {
    keep: { condition: 'The owner exists', action: 'Keep what it owns' },
    collect: { condition: 'The owner is gone', action: 'Delete what it owned' },
    foreground: { condition: 'Foreground deletion', action: 'Delete what it owns, then the owner' },
    orphan: { condition: 'Orphan deletion', action: 'Remove the arrows, then the owner' },
  },
  done: 'done',
  step: (number: number) => `in step ${number}`,
  notes: {
    deployment: 'Keeps a ReplicaSet for each version, and sets its size.',
    replicaSet: 'Keeps that many Pods.',
    finalizer: 'The API server cannot finish deleting it until a controller removes this finalizer.',
    namespace: 'The namespace controller deletes the contents, and waits until nothing is left.',
  },
}

const ZH_CN: typeof EN = {
  title: '属主与附属对象',
  columns: ['对象', '状态', '属主', 'Finalizer'],
  deleted: '已删除',
  missingOwner: (name) => `${name}（已不存在）`,
  more: (count) => `另有 ${count} 个`,
  legend: '箭头指向属主。',
  dangling: '变红后，垃圾收集器会删除附属对象。',
  collector: '垃圾收集器',
  reads: '顺着箭头查找属主',
  acts: '行动',
  applies: '当前',
  rules: {
    keep: { condition: '属主还在', action: '保留附属对象' },
    collect: { condition: '属主不在了', action: '删除附属对象' },
    foreground: { condition: '前台删除', action: '先删除附属对象，再删除属主' },
    orphan: { condition: '孤立删除', action: '先移除箭头，再删除属主' },
  },
  done: '已执行',
  step: (number) => `第 ${number} 步`,
  notes: {
    deployment: '为每个版本保留一个 ReplicaSet，并设定其副本数。',
    replicaSet: '维持这么多个 Pod。',
    finalizer: '要等某个控制器移除这个 Finalizer，API 服务器才能完成删除。',
    namespace: '命名空间控制器先删除其中的对象，并一直等到它们全部消失。',
  },
}

export const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const

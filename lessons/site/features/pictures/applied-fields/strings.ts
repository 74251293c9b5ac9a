/** The text of the comparison of a file with its live object. */
const EN = {
  title: 'The file and the live object',
  field: 'Field',
  file: 'Your file',
  lastApplied: 'Last applied',
  annotation: 'annotation',
  live: 'Live object',
  manager: 'Manager',
  absent: 'not set',
  differs: 'differs from the file',
  changed: 'changed',
  removed: 'removed',
  added: 'added',
  applies: 'now',
  actors: {
    clientSide: 'What kubectl apply does with each field',
    serverSide: 'What the API server does with each applied field',
    update: 'The API server compares the resourceVersion',
  },
  rules: {
    set: { condition: 'It is in your file', action: "Set it to the file's value" },
    remove: { condition: 'You applied it last time, but took it out', action: 'Remove it' },
    keep: { condition: 'You have never applied it', action: 'Leave it alone' },
    own: { condition: 'No other manager disagrees', action: 'Set it, and record you as a manager' },
    conflict: { condition: 'Another manager has set another value', action: 'Refuse the whole apply' },
    force: { condition: 'You force that conflict', action: 'Set it, and make it yours' },
    release: { condition: 'It is not in your file', action: 'Leave it to any other manager' },
    current: { condition: 'The two versions are equal', action: 'Store your copy' },
    outdated: { condition: 'The stored version is newer', action: 'Refuse with `409 Conflict`' },
    unversioned: { condition: 'Your copy has no version', action: 'Overwrite without checking' },
  },
}

const ZH_CN: typeof EN = {
  title: '文件与集群中的对象',
  field: '字段',
  file: '你的文件',
  lastApplied: '上次应用',
  annotation: '注解',
  live: '集群中的对象',
  manager: '管理器',
  absent: '未设置',
  differs: '与文件不同',
  changed: '已修改',
  removed: '已删除',
  added: '新增',
  applies: '当前',
  actors: {
    clientSide: 'kubectl apply 如何处理每个字段',
    serverSide: 'API 服务器如何处理应用的每个字段',
    update: 'API 服务器比较 resourceVersion',
  },
  rules: {
    set: { condition: '文件里有它', action: '设为文件中的值' },
    remove: { condition: '上次应用过，现在删掉了', action: '删除它' },
    keep: { condition: '你从未应用过它', action: '保持原样' },
    own: { condition: '没有其他管理器持不同的值', action: '写入，并把你记为管理器' },
    conflict: { condition: '其他管理器设置了不同的值', action: '拒绝整个请求' },
    force: { condition: '有冲突，但你强制应用', action: '写入，并改归你管理' },
    release: { condition: '文件里没有它', action: '如有其他管理器，就留给它' },
    current: { condition: '两个版本相同', action: '保存你的副本' },
    outdated: { condition: '存储的版本更新', action: '以 `409 Conflict` 拒绝' },
    unversioned: { condition: '你的副本不带版本', action: '不做检查，直接覆盖' },
  },
}

export type AppliedStrings = typeof EN

export const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const

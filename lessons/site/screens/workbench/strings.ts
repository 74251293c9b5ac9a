/** The texts of the workbench. */

const EN = {
  choose: 'Choose another question',
  yours: 'Your work',
  own: 'Do my own manifests hold?',
  linked: (name: string) => `From a link: ${name}`,
  cases: 'How did these published failures happen?',
  version: 'Version of the example',
  wrong: 'With a mistake',
  right: 'Repaired',
  check: 'What must hold',
  manifests: 'Manifests',
  run: 'Try to break it',
  add: 'Add your files…',
  drop: 'Drop files, a folder or a zip archive to add them to your own work.',
  ownHint: 'Paste manifests here, or drop files anywhere on the page. They stay in this browser.',
  noManifests: 'The Check has no other files.',
  remove: 'Remove this file',
  reset: 'Discard my changes',
  removeLinked: 'Remove these files',
  undo: 'Undo',
  download: 'Download',
  added: (count: number) => `Added ${count} ${count === 1 ? 'file' : 'files'} to your own work.`,
  unreadable: 'The files could not be read. Check your connection, and add them again.',
  badLink: 'The link is incomplete, or comes from a newer version. Ask for it again. Your own work is unchanged.',
}

const ZH_CN: typeof EN = {
  choose: '换一个问题',
  yours: '你的文件',
  own: '我自己的清单经得起考验吗？',
  linked: (name) => `来自链接：${name}`,
  cases: '这些公开的故障是怎样发生的？',
  version: '示例的版本',
  wrong: '有错误',
  right: '已修复',
  check: '必须成立的条件',
  manifests: '清单',
  run: '尝试打破它',
  add: '添加你的文件…',
  drop: '拖入文件、文件夹或 zip 压缩包，即可添加到你的文件中。',
  ownHint: '把清单粘贴到这里，或把文件拖到页面上的任意位置。它们只保存在当前浏览器中。',
  noManifests: '这个 Check 没有其他文件。',
  remove: '移除此文件',
  reset: '放弃我的修改',
  removeLinked: '移除这些文件',
  undo: '撤销',
  download: '下载',
  added: (count) => `已添加 ${count} 个文件。`,
  unreadable: '无法读取这些文件。请检查网络连接，然后重新添加。',
  badLink: '链接不完整，或来自更新的版本。请重新获取链接。你的文件没有改变。',
}

export type WorkbenchStrings = typeof EN

export const WORKBENCH_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const

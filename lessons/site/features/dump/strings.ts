/** The texts about a dump in the playground. */
import type { Language } from '../../platform/language.ts'
import { MAX_DUMP_MIB } from './limit.ts'

const EN = {
  reading: 'Reading the files…',
  found: (name: string) => `${name} looks like a dump of a cluster.`,
  offer:
    'You can open it read-only, with kubectl, the Map and why. It then stays in this tab, and is neither saved nor shared.',
  withLogs: 'The end of each log is read too.',
  aboutFiles: 'Files that you add are saved with your session, and are part of a link that you share.',
  tooLarge: `It was not read, because the playground opens at most ${MAX_DUMP_MIB} MiB in 5,000 files. Dump one namespace, or use \`kubefold shell --dump\`.`,
  failed: 'The dump cannot be opened:',
  noFiles: 'Files cannot be added to a dump. Go back to the playground first.',
  open: 'Open as a cluster',
  addAsFiles: 'Add as files',
  head: 'Dump, read-only',
  back: 'Back to the playground',
}

const ZH_CN: typeof EN = {
  reading: '正在读取文件…',
  found: (name) => `${name} 看起来是集群的转储（dump）。`,
  offer: '你可以用只读方式打开它，使用 kubectl、拓扑图和 why。它只会留在这个标签页中，不会被保存或分享。',
  withLogs: '每份日志的末尾也会被读取。',
  aboutFiles: '作为文件添加的内容会随会话保存，也会包含在你分享的链接中。',
  tooLarge: `练习场最多打开 ${MAX_DUMP_MIB} MiB、5,000 个文件，因此没有读取它。请只转储一个命名空间，或使用 \`kubefold shell --dump\`。`,
  failed: '无法打开这份转储：',
  noFiles: '不能向转储添加文件。请先返回练习场。',
  open: '作为集群打开',
  addAsFiles: '作为文件添加',
  head: '转储（只读）',
  back: '返回练习场',
}

export type DumpStrings = typeof EN

export const DUMP_STRINGS: Readonly<Record<Language, DumpStrings>> = { en: EN, 'zh-cn': ZH_CN }

/** Says in either language what an import of files has left out, changed or refused. */

import type { ImportPreview } from '#engine/cluster/terminal/imported-files.ts'
import type { Language } from '#engine/diagnosis/text/cause-text.ts'
import type { Bilingual } from '#engine/std/bilingual.ts'
import { IMPORT_LIMITS } from './limits.ts'
import type { FileImport, Refusal, Remark } from './rules.ts'

const COUNT = IMPORT_LIMITS.count.toLocaleString('en')
const TOTAL = `${IMPORT_LIMITS.totalBytes / 1e6} MB`
const FILE = `${IMPORT_LIMITS.fileBytes / 1e6} MB`
const BINARY = `${IMPORT_LIMITS.binaryBytes / 1e3} kB`
const ZIP = `${IMPORT_LIMITS.zipBytes / 1e6} MB`

const REFUSALS: Readonly<Record<Refusal, Bilingual>> = {
  'too-many': {
    en: `There are more than ${COUNT} files, or their paths alone exceed the limit of size. Choose only the folder that you need.`,
    'zh-cn': `文件超过 ${COUNT} 个，或者仅路径就超出了大小上限。请只选择你需要的文件夹。`,
  },
  'large-zip': {
    en: `The zip archive is larger than ${ZIP}. Unpack it, and choose only the folder that you need.`,
    'zh-cn': `zip 压缩包超过 ${ZIP}。请先解压，再只选择你需要的文件夹。`,
  },
  'damaged-zip': {
    en: 'The zip archive is damaged or incomplete. Download it again, or unpack it and choose its folder.',
    'zh-cn': 'zip 压缩包已损坏或不完整。请重新下载，或者先解压再选择其中的文件夹。',
  },
}

/** In the order of the report. */
const REMARKS: Readonly<Record<Remark | 'replaced', Bilingual>> = {
  replaced: {
    en: 'These files existed already, and their old versions are now in {backup}: {names}.',
    'zh-cn': '以下文件已经存在，旧版本已移到 {backup}：{names}。',
  },
  renamed: {
    en: 'These files got new names, because their names were taken or were in an unknown encoding: {names}.',
    'zh-cn': '以下文件的原名称与其他文件重复或编码未知，因此使用了新名称：{names}。',
  },
  unreadable: {
    en: 'These files were left out, because they are protected, damaged or not regular files: {names}.',
    'zh-cn': '以下文件受保护、已损坏或不是普通文件，没有导入：{names}。',
  },
  outside: {
    en: 'These files were left out, because their paths or links lead out of the folder: {names}.',
    'zh-cn': '以下路径或链接指向文件夹之外，没有导入：{names}。',
  },
  large: {
    en: `These files have only their name and size, because the limit is ${FILE} for one file and ${TOTAL} for all: {names}.`,
    'zh-cn': `单个文件的上限是 ${FILE}，总量的上限是 ${TOTAL}，因此以下文件只保留了名称和大小：{names}。`,
  },
  binary: {
    en: `Binary files over ${BINARY} have only their name and size, which is enough for COPY in a Dockerfile: {names}.`,
    'zh-cn': `超过 ${BINARY} 的二进制文件只保留了名称和大小，Dockerfile 中的 COPY 仍然可以复制它们：{names}。`,
  },
  converted: {
    en: 'These files were converted to UTF-8 with Linux line endings: {names}.',
    'zh-cn': '以下文件已转换为 UTF-8 编码和 Linux 换行符：{names}。',
  },
  ignored: { en: 'These files and folders are always left out: {names}.', 'zh-cn': '以下内容始终不会导入：{names}。' },
}

const MAX_NAMES = 5

/** A name may hold control characters, which must not reach a terminal. */
function listNames(names: readonly string[], language: Language): string {
  const shown = names.slice(0, MAX_NAMES).map((name) => name.replace(/\p{Cc}/gu, '?'))
  const more = names.length - shown.length
  const rest = { en: ` and ${more} more`, 'zh-cn': ` 等 ${names.length} 个文件` }[language]
  return shown.join({ en: ', ', 'zh-cn': '、' }[language]) + (more > 0 ? rest : '')
}

export const refusalText = (refusal: Refusal, language: Language): string => REFUSALS[refusal][language]

/** One sentence for each kind of remark. */
export function remarkTexts(remarks: FileImport['remarks'], language: Language, preview?: ImportPreview): string[] {
  return Object.entries(REMARKS).flatMap(([kind, texts]) => {
    const names = [...((kind === 'replaced' ? preview?.replaced : remarks.get(kind as Remark)) ?? [])].sort()
    const text = texts[language].replace('{backup}', preview?.backupDirectory ?? '')
    return names.length === 0 ? [] : text.replace('{names}', () => listNames(names, language))
  })
}

/** The messages after an import. They are loaded with the progress menu. */
import { counted } from '#engine/std/plural.ts'

export type ImportCounts = Readonly<Record<'exercises' | 'solutions' | 'answers' | 'drills', number>>

const EN = {
  imported: ({ exercises, solutions, answers, drills }: ImportCounts): string =>
    `Imported ${counted(exercises, 'exercise')}, ${counted(solutions, 'solution')}, ${counted(answers, 'answer')} and ${counted(drills, 'drill')}.`,
  notStored:
    'This browser could not store all of the file. Keep the file, free some storage or reload the page, and import it again.',
}

const ZH_CN: typeof EN = {
  imported: ({ exercises, solutions, answers, drills }) =>
    `已导入 ${exercises} 个练习、${solutions} 份解答、${answers} 条答题记录和 ${drills} 次故障演练。`,
  notStored: '此浏览器未能保存文件的全部内容。请保留该文件，释放存储空间或刷新页面后重新导入。',
}

export const IMPORT_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const

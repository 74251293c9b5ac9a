/** Tells the reader which limit a link exceeds. */
import type { LinkRefusal } from '#shared/unpack-link.ts'
import type { Language } from '../platform/language.ts'

const EN = {
  size: (max: number) =>
    `This link was not opened, because it unpacks to more than the limit of ${max / 1e6} MB. Ask for the files instead.`,
  depth: (max: number) =>
    `This link was not opened, because its data is nested deeper than the limit of ${max} levels. Ask for a new link.`,
}

const ZH_CN: typeof EN = {
  size: (max) => `未打开此链接，因为它解压后超过了 ${max / 1e6} MB 的上限。请直接索取文件。`,
  depth: (max) => `未打开此链接，因为其数据的嵌套深度超过了 ${max} 层的上限。请索取新的链接。`,
}

const TEXTS = { en: EN, 'zh-cn': ZH_CN } as const

export const refusalText = ({ limit, max }: LinkRefusal, language: Language): string => TEXTS[language][limit](max)

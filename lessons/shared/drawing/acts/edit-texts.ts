/** Says what a user has changed in an object, in English and Chinese. `what` names the object. */
import type { Edit } from '#engine/cluster/acts/act.ts'
import type { DrawingLanguage } from '../descriptions.ts'

const KEPT_LETTERS = { start: 10, end: 18 }

/** Leaves out the middle, because the end of an image is its tag. */
function shortened(text: string): string {
  const letters = [...text]
  const { start, end } = KEPT_LETTERS
  return letters.length <= start + end + 1 ? text : [...letters.slice(0, start), '…', ...letters.slice(-end)].join('')
}

const EN = {
  change(what: string, { part, name, value, isRemoved }: Edit): string {
    if (isRemoved) return `removes ${part === 'label' ? 'label ' : ''}${name} from ${what}`
    if (part === 'label') return `sets label ${name}=${value} on ${what}`
    const field = part === 'image' ? 'the image' : name
    return value ? `sets ${field} of ${what} to ${value}` : `changes ${field} of ${what}`
  },
  others: ', and more',
}

const ZH_CN: typeof EN = {
  change(what, { part, name, value, isRemoved }) {
    if (isRemoved) return `移除 ${what} 的${part === 'label' ? '标签' : ''} ${name}`
    if (part === 'label') return `给 ${what} 设置标签 ${name}=${value}`
    const field = part === 'image' ? '镜像' : name
    return value ? `把 ${what} 的 ${field} 设为 ${value}` : `修改 ${what} 的 ${field}`
  },
  others: '，另有其他修改',
}

const TEXTS = { en: EN, 'zh-cn': ZH_CN } as const

export function editText(language: DrawingLanguage, what: string, edit: Edit): string {
  const { change, others } = TEXTS[language]
  const short = { ...edit, name: shortened(edit.name), value: shortened(edit.value ?? '') }
  return change(what, short) + (edit.hasOthers ? others : '')
}

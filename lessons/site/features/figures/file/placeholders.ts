/** The placeholders in the texts of a diagram, such as `{ready}`, which stand for measures. */
import { getOwn } from '#engine/std/own.ts'
import type { Measures } from '../protocol.ts'
import { type Text, textIn } from './figure.ts'

const PLACEHOLDER = /\{([\w.-]+)\}/g

export const placeholdersIn = (text: Text): readonly string[] =>
  [...`${textIn(text, 'en')} ${textIn(text, 'zh-cn')}`.matchAll(PLACEHOLDER)].map(([, name]) => name!)

export function fillText(text: Text, measures: Measures, unknown = '…'): Text {
  const fill = (written: string): string =>
    written.replace(PLACEHOLDER, (_all, name: string) => String(getOwn(measures, name) ?? unknown))
  return { en: fill(textIn(text, 'en')), 'zh-cn': fill(textIn(text, 'zh-cn')) }
}

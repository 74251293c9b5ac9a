/** The explanation of a solution. Its labels are here, so that lesson pages do not load them. */
import type { Language } from '../../platform/language.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import type { ExerciseProse } from './exercise-prose.ts'
import '../../ui/styles/explanation.css'

const EN = { approach: 'How to find it', shortcut: 'The quick way', pitfall: 'The usual mistake' }

const ZH_CN: typeof EN = { approach: '解题思路', shortcut: '快捷做法', pitfall: '常见错误' }

const LABELS = { en: EN, 'zh-cn': ZH_CN } as const

const PARTS = ['approach', 'shortcut', 'pitfall'] as const

export function Explanation({ prose, language }: { readonly prose: ExerciseProse; readonly language: Language }) {
  const { explanation } = prose
  if (!explanation) return null
  return (
    <dl class="solution-explanation">
      {PARTS.map((part) => (
        <div key={part}>
          <dt>{LABELS[language][part]}</dt>
          <dd>
            <InlineCode text={String(explanation[part] ?? '')} />
          </dd>
        </div>
      ))}
    </dl>
  )
}

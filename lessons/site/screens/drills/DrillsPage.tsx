/** The drills page: the choice of a drill with the learner's progress, or the drill that is open. */
import type { ComponentChildren } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { MAX_ATTEMPTS } from '../../features/drills/attempts.ts'
import { DRILL_STRINGS, type DrillStrings } from '../../features/drills/strings.ts'
import type { Language } from '../../platform/language.ts'
import { DrillPicker } from './DrillPicker.tsx'
import { DrillRoom } from './DrillRoom.tsx'
import { TopicTable } from './TopicTable.tsx'
import { UnfinishedDrills } from './UnfinishedDrills.tsx'
import { type Choice, type Screen, useOpenDrill } from './use-open-drill.ts'
import '../../ui/styles/exam.css'
import './drills.css'

interface DrillsPageProps {
  readonly language: Language
  /** By page id. */
  readonly lessonTitles: Readonly<Record<string, string>>
  readonly children?: ComponentChildren
}

const MAX_SHOWN_CODE = 40

function problemOf(screen: Screen, strings: DrillStrings): string | undefined {
  if (screen.is === 'badCode') return strings.badCode(screen.code.slice(0, MAX_SHOWN_CODE))
  if (screen.is === 'tooMany') return strings.tooMany(MAX_ATTEMPTS)
  return screen.is === 'notLoaded' ? strings.notLoaded : undefined
}

function Problem({ text }: { readonly text: string }) {
  const element = useRef<HTMLParagraphElement>(null)
  useEffect(() => element.current?.focus(), [text])
  return (
    <p ref={element} class="drill-problem" role="alert" tabIndex={-1}>
      {text}
    </p>
  )
}

export function DrillsPage({ language, lessonTitles, children }: DrillsPageProps) {
  const { screen, start, resume, leave } = useOpenDrill(language)
  const [choice, setChoice] = useState<Choice>({ level: 1 })
  if (screen.is === 'open') {
    const { view, attempt } = screen
    const next = () => start({ level: attempt.level, topic: attempt.topic })
    return <DrillRoom key={view.code} opened={attempt} {...{ view, language, lessonTitles, leave, next }} />
  }
  const problem = problemOf(screen, DRILL_STRINGS[language])
  return (
    <>
      {children}
      <div class="drills not-content" data-pagefind-ignore>
        {problem !== undefined && <Problem text={problem} />}
        <UnfinishedDrills
          language={language}
          resume={resume}
          onDiscard={screen.is === 'tooMany' ? screen.retry : undefined}
        />
        <DrillPicker isLoading={screen.is === 'loading'} {...{ language, choice, setChoice, start }} />
        <TopicTable language={language} />
      </div>
    </>
  )
}

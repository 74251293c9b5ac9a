/** The first step: the learner brings files or takes the template, and chooses one of their Services. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import type { Files } from '#exercises/promises/task.ts'
import { prose } from '#shared/markup.ts'
import { Card } from '#shared/player/card.ts'
import type { Language } from '../../platform/language.ts'
import { setState } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { ImportButton } from '../files/ImportButtons.tsx'
import { readDropped } from '../files/read-dropped.ts'
import type { DroppedItems } from '../files/use-file-drop.ts'
import { useAnswer } from '../player/connection.ts'
import { broughtFiles, templateFiles } from './folder.ts'
import type { OwnApplicationProps } from './OwnApplicationCard.tsx'
import type { Offer, OfferedService } from './offers.ts'
import { OWN_STRINGS } from './strings.ts'
import { ownWorker } from './worker.ts'

interface BringProps extends OwnApplicationProps {
  readonly onChosen: (source: CheckSource) => void
  /** Set if the learner already has files here. They stay until a Service is chosen. */
  readonly onBack: (() => void) | undefined
}

interface Brought extends Offer {
  readonly files: Files
  /** What the import has left out or refused. */
  readonly remarks: readonly string[]
}

const SHOWN_PROBLEMS = 3

async function bring(given: DroppedItems | 'template', { language, template }: BringProps): Promise<Brought> {
  const read = given === 'template' ? undefined : await readDropped(given, language)
  const files = read ? broughtFiles(read.files) : templateFiles(template)
  return { ...(await ownWorker.call.offerFor(files, language)), files, remarks: read?.remarks ?? [] }
}

interface ServicesProps {
  readonly brought: Brought
  readonly language: Language
  readonly onChoose: (service: OfferedService) => void
}

function Services({ brought: { services, problems, remarks }, language, onChoose }: ServicesProps): JSX.Element {
  const hasSeveralApplications = services.some(({ application }) => application !== services[0]!.application)
  const unlisted = problems.length - SHOWN_PROBLEMS
  return (
    <div class="own-services">
      {services.map((service) => (
        <button key={service} type="button" onClick={() => onChoose(service)}>
          <b>{service.name}</b>
          <small>{[...service.workloads, ...(hasSeveralApplications ? [service.path] : [])].join(' · ')}</small>
        </button>
      ))}
      {problems.slice(0, SHOWN_PROBLEMS).map((problem) => (
        <p key={problem}>{`${problem.file}:${problem.line}: ${problem.message}`}</p>
      ))}
      {unlisted > 0 && <p>{OWN_STRINGS[language].moreProblems(unlisted)}</p>}
      {remarks.map((remark) => (
        <p key={remark}>{remark}</p>
      ))}
    </div>
  )
}

export function Bring(props: BringProps): JSX.Element {
  const { language, onChosen, onBack } = props
  const strings = OWN_STRINGS[language]
  const [given, setGiven] = useState<DroppedItems | 'template'>()
  const [chosen, choose] = useState<OfferedService>()
  const give = (next: DroppedItems | 'template'): void => {
    choose(undefined)
    setGiven(next)
  }
  const dropped = useUiState((state) => state.filesForPromise)
  useEffect(() => {
    if (!dropped) return
    give(dropped)
    setState({ filesForPromise: undefined })
  }, [dropped])

  const reading = useAnswer(async () => given && bring(given, props), [given])
  const brought = reading.isPending ? undefined : reading.value
  const writing = useAnswer(async () => chosen && ownWorker.call.sourceFor(brought!.files, chosen, language), [chosen])
  useEffect(
    () => void (!writing.isPending && writing.value && onChosen(writing.value)),
    [writing.isPending, writing.value],
  )

  function lead(): string {
    const error = reading.error ?? writing.error
    if (error !== undefined) return strings.unreadable(error)
    if (chosen) return strings.writing(chosen.name)
    if (!brought) return given ? strings.reading : strings.invitation
    return brought.services.length > 0 ? strings.chooseService : strings.noService
  }
  const hasServices = brought !== undefined && brought.services.length > 0
  return (
    <Card
      language={language}
      title={strings.title}
      lead={prose(lead())}
      status={onBack && hasServices && strings.replaces}
      controls={
        onBack && (
          <button type="button" onClick={onBack}>
            {strings.back}
          </button>
        )
      }
      actions={
        <>
          <ImportButton label={strings.chooseFolder} isFolder onChosen={give} />
          <ImportButton label={strings.chooseFiles} isFolder={false} onChosen={give} />
          <button type="button" class={hasServices ? '' : 'main'} onClick={() => give('template')}>
            {strings.template}
          </button>
        </>
      }
    >
      {brought ? <Services {...{ brought, language }} onChoose={choose} /> : <p class="own-drop">{strings.dropHere}</p>}
    </Card>
  )
}

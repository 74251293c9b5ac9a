/** Looks at the files that arrive in the playground before they enter its session, and offers to open a dump as a cluster. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { messageOf } from '../../platform/failures.ts'
import { pageLanguage } from '../../platform/language.ts'
import { queriesOf } from '../../session/cluster-worker.ts'
import { getState, setDroppedFiles } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import type { Strings } from '../../ui/strings.ts'
import { ImportNotice } from '../files/ImportNotice.tsx'
import { listFiles } from '../files/list-files.ts'
import type { ChosenFile } from '../files/read-chosen.ts'
import type { DroppedItems } from '../files/use-file-drop.ts'
import styles from './dump.css?inline'
import { openDump } from './open-dump.ts'
import type { FoundDump } from './read-dump.ts'
import { DUMP_STRINGS, type DumpStrings } from './strings.ts'

const dumpQueries = queriesOf<typeof import('./queries.ts')>('dump/queries')

type Offer =
  | { readonly is: 'reading' | 'files' }
  | { readonly is: 'dump'; readonly dump: FoundDump; readonly chosen: readonly ChosenFile[] }
  | { readonly is: 'failed'; readonly message: string }

const READING: Offer = { is: 'reading' }

const failure = (error: unknown): Offer => ({ is: 'failed', message: messageOf(error) })

async function examine(items: DroppedItems): Promise<Offer> {
  const chosen = await listFiles(items)
  const dump = await dumpQueries.find(chosen)
  return dump ? { is: 'dump', dump, chosen } : { is: 'files' }
}

/** Returns the offer that remains if the dump has not opened. */
async function accept(offer: Extract<Offer, { readonly is: 'dump' }>, items: DroppedItems): Promise<Offer> {
  const observation = await dumpQueries.read(offer.chosen)
  if (typeof observation === 'string') return { is: 'failed', message: observation }
  // The user may have closed the notice meanwhile.
  if (getState().droppedFiles === items) await openDump(offer.dump.name, observation)
  return offer
}

function Message({ offer, texts }: { readonly offer: Offer; readonly texts: DumpStrings }): JSX.Element {
  if (offer.is === 'failed') return <InlineCode text={`${texts.failed} ${offer.message}`} />
  if (offer.is !== 'dump') return <>{offer.is === 'files' ? texts.noFiles : texts.reading}</>
  const { name, isTooLarge, hasLogs } = offer.dump
  return (
    <>
      {texts.found(name)} <InlineCode text={isTooLarge ? texts.tooLarge : texts.offer} />{' '}
      {!isTooLarge && hasLogs && texts.withLogs}
    </>
  )
}

export function DumpOffer({ strings }: { readonly strings: Strings }): JSX.Element {
  const items = useUiState((state) => state.droppedFiles)
  const isInDump = useUiState((state) => state.dump !== undefined)
  const [latest, setLatest] = useState<readonly [DroppedItems, Offer]>()
  // An answer about earlier files must not let the import take later ones.
  const offer = latest && latest[0] === items ? latest[1] : READING
  const show = (next: Offer): void => void (items && items === getState().droppedFiles && setLatest([items, next]))
  useEffect(() => void (items && examine(items).catch(failure).then(show)), [items])
  if (offer.is === 'files' && !isInDump) return <ImportNotice strings={strings} />
  const texts = DUMP_STRINGS[pageLanguage()]
  const open = (): void => {
    show(READING)
    if (offer.is === 'dump') void accept(offer, items!).catch(failure).then(show)
  }
  return (
    <div class={`notice dump-offer${offer.is === 'failed' ? ' warning' : ''}`}>
      <style>{styles}</style>
      <div role="status">
        <p>
          <Message offer={offer} texts={texts} />
        </p>
      </div>
      {offer.is === 'dump' && !offer.dump.isTooLarge && (
        <button type="button" onClick={open}>
          {texts.open}
        </button>
      )}
      {(offer.is === 'dump' || offer.is === 'failed') && !isInDump && (
        <button type="button" title={texts.aboutFiles} onClick={() => show({ is: 'files' })}>
          {texts.addAsFiles}
        </button>
      )}
      <button type="button" onClick={() => setDroppedFiles(undefined)}>
        {strings.dismiss}
      </button>
    </div>
  )
}

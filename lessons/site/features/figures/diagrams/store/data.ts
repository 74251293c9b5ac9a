/** Reads the keys of a figure's `store` for each frame, and keeps a revision whenever one of them has changed. */

import type { BoxShape } from '#shared/box-shapes.ts'
import type { PictureInFigure } from '../../../pictures/picture.ts'
import type { Text } from '../../file/figure.ts'
import type { StoreDefinition } from '../../file/pipeline-and-store-schema.ts'
import type { Measures } from '../../protocol.ts'
import type { FigureRun } from '../../run/state.ts'
import { chosenCase, filled, measuresWith, type Note } from '../cases.ts'

export interface StoredValue extends Note {
  /** Whether it differs from the revision before. */
  readonly isChanged?: boolean
}

export interface Revision {
  readonly heading: Text
  /** One for each key. The text is empty while the key does not exist. */
  readonly values: readonly StoredValue[]
}

export interface StoreReader {
  readonly label: Text
  readonly shape: BoxShape | undefined
  readonly asks: Note
  readonly through: Note
  readonly gets: Note
}

export interface StoreData {
  readonly shape: StoreDefinition['shape']
  readonly label: Text
  readonly keys: readonly { readonly label: Text; readonly outside: boolean }[]
  /** The latest ones, oldest first. */
  readonly revisions: readonly Revision[]
  readonly next: Text
  readonly copy?: Revision
  readonly readers: readonly StoreReader[]
}

const MAX_REVISIONS = 5

function following(last: Revision | undefined, { heading, values }: Revision): Revision {
  const differs = ({ text }: Note, key: number): boolean =>
    last !== undefined && JSON.stringify(text) !== JSON.stringify(last.values[key]!.text)
  return { heading, values: values.map((value, key) => ({ ...value, isChanged: differs(value, key) })) }
}

/** Each line is a revision: its heading and its values, separated by `|`. */
function listedRevisions({ keys }: StoreDefinition, list: string): readonly Revision[] {
  const revisions = list
    .split('\n')
    .filter(Boolean)
    .map((line) => {
      const [heading = '', ...texts] = line.split('|').map((text) => text.trim())
      return { heading, values: keys.map((_key, index) => ({ text: texts[index] ?? '' })) }
    })
  return revisions.map((revision, index) => following(revisions[index - 1], revision))
}

function observedRevisions(
  store: StoreDefinition,
  measures: Measures,
  earlier: readonly Revision[],
): readonly Revision[] {
  const last = earlier.at(-1)
  const values = store.keys.map(({ value }) => chosenCase(value, measures))
  const present = following(last, { heading: chosenCase(store.heading, measures).text, values })
  if (!last || present.values.some(({ isChanged }) => isChanged)) return [...earlier, present]
  // A value can turn good or bad without a write.
  const judged = values.map((value, key) => ({ ...value, isChanged: last.values[key]!.isChanged ?? false }))
  return earlier.with(-1, { ...last, values: judged })
}

export function diagramData(run: FigureRun): StoreData {
  const store = run.figure.show.picture!.store!
  const previous = run.picture?.data as StoreData | undefined
  const measures = measuresWith(run, store.values)
  const revisions =
    store.revisions === undefined
      ? observedRevisions(store, measures, previous?.revisions ?? [])
      : listedRevisions(store, String(measures[store.revisions]))
  const copied =
    store.copy?.values?.map((value) => chosenCase(value, measures)) ?? (previous?.copy ?? revisions[0])?.values
  return {
    shape: store.shape,
    label: filled(store.label, measures),
    keys: store.keys.map(({ label, outside }) => ({ label: filled(label, measures), outside })),
    revisions: revisions.slice(-MAX_REVISIONS),
    next: chosenCase(store.next, measures).text,
    ...(store.copy && { copy: { heading: filled(store.copy.label, measures), values: copied ?? [] } }),
    readers: store.readers.map(({ label, shape, asks, through, gets }) => ({
      label: filled(label, measures),
      shape,
      asks: chosenCase(asks, measures),
      through: chosenCase(through, measures),
      gets: chosenCase(gets, measures),
    })),
  }
}

export const inFigure: PictureInFigure<StoreData> = { measures: ({ revisions }) => ({ revisions: revisions.length }) }

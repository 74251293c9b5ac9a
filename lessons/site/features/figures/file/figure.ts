/** A figure as the page and the worker get it: a valid file, with its manifests parsed and its options in full. */
import type { JsonValue } from '#engine/std/json-value.ts'
import type { Millis } from '#engine/std/time.ts'
import type { Language } from '../../../platform/language.ts'
import type { PictureOptions } from '../../pictures/picture.ts'
import type { FigureFile } from './schema.ts'

export type Text = FigureFile['title']
export type Step = FigureFile['prepare'][number]
export type Client = FigureFile['clients'][number]
export type Button = FigureFile['buttons'][number]
export type Counter = FigureFile['counters'][number]
export type Reading = FigureFile['readings'][string]
export type Conditions = FigureFile['narration'][number]['when']
export type RecordResource = FigureFile['show']['records'][number][number]
export type Claim = FigureFile['claims'][number]

export interface Option {
  readonly label: Text
  /** Null removes the field or the object. */
  readonly value: JsonValue
  /** An object that exists only while this option is chosen. */
  readonly object?: string | undefined
  readonly steps: readonly Step[]
  readonly picture?: PictureOptions | undefined
  /** The YAML that it stands for. */
  readonly yaml: string
}

export interface Setting extends Omit<FigureFile['settings'][number], 'options' | 'initial'> {
  readonly options: readonly Option[]
  readonly initial: number
}

export interface Figure extends Omit<FigureFile, 'apiVersion' | 'kind' | 'settings' | 'claims'> {
  readonly settings: readonly Setting[]
  readonly objects: readonly JsonValue[]
}

export const textIn = (text: Text, language: Language): string =>
  typeof text === 'object' ? (text[language] ?? text.en) : String(text)

/** Conditions, claims and `initial` name an option by its English label. */
export const optionName = ({ label }: Option): string => textIn(label, 'en')

export const optionIndex = (options: readonly Option[], name: string | number): number =>
  options.findIndex((option) => optionName(option) === String(name))

/** A picture replaces the board, unless it asks for both. */
export const showsBoard = ({ show }: Figure): boolean => show.board && (show.picture?.board ?? true)

export const showsRecordsOf = ({ show }: Figure, resource: string): boolean =>
  show.records.some((row) => row.some((shown) => shown === resource))

export const showsActor = ({ show }: Figure, name: string): boolean => show.actors.some((actor) => actor.name === name)

/** The records of Pods and nodes stand apart from the Pods and nodes themselves. */
export const isDivided = (figure: Figure): boolean => showsRecordsOf(figure, 'pods') || showsRecordsOf(figure, 'nodes')

export const showsTimeline = ({ show, clients, duration }: Figure): boolean =>
  show.timeline && Boolean(duration) && clients.length + show.lanes + show.chart.length > 0

/** The clients share one Service. */
export const serviceNameOf = ({ clients }: Figure): string | undefined =>
  clients.find(({ service }) => service)?.service

/** How much of the time before an input is still in view when its run ends. */
export const leadOf = ({ duration = 0, warmUp }: Figure): Millis => (warmUp === 0 ? 0 : Math.round(duration / 10))

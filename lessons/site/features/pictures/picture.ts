/**
 * The types of a picture, which is a live diagram of the World in a lesson. Each picture has a folder with two modules
 * that are found by file name and loaded on demand: `data.ts` exports `pictureData` and runs in the web worker, and
 * `view.tsx` exports `view` and runs in the page. The view imports only types from the data module.
 * The data is a pure function of the viewed world and its history. Each view has a twin in text.
 */
import type { ComponentType } from 'preact'
import type { History } from '#engine/cluster/history.ts'
import type { World } from '#engine/cluster/world.ts'
import type { ActListProps } from '#shared/drawing/acts/act-list.ts'
import type { Language } from '../../platform/language.ts'
import type { PictureOptionName } from './names.ts'

/** The attributes of `<Picture>`, as changed by the picture's controls. */
export interface PictureOptions extends Readonly<Partial<Record<PictureOptionName, string>>> {
  /** Distinguishes the connections of a packet trace. */
  readonly attempt?: number
  /** Whether the stage shows system objects. */
  readonly system?: boolean
}

/** An entry of a picture's drop-down list. */
export interface Subject {
  /** The value of the option `subject` that selects it. */
  readonly value: string
  readonly label: string
}

export interface PictureResult<Data> {
  /** Undefined if there is nothing to draw. Must survive `postMessage`. */
  readonly data: Data | undefined
  /** The choices of the subject selector. Without them, there is no selector. */
  readonly subjects?: readonly Subject[]
  /** The value of the subject that is drawn. */
  readonly subject?: string
}

/** `world` is the one being viewed, which may be earlier than `history.world`. */
export type PictureData<Data> = (world: World, history: History, options: PictureOptions) => PictureResult<Data>

/** What `data.ts` may export as `inFigure`, for figures that show the picture. */
export interface PictureInFigure<Data> {
  /** The number of stages through which the figure moves, such as the hops of a packet. */
  readonly stages?: (data: Data) => number
  /** The values of the measures `picture.NAME`. It returns the same names for all data. */
  readonly measures?: (data: Data, stage: number) => Readonly<Record<string, number | string | undefined>>
}

export interface ViewProps<Data> {
  readonly data: Data
  readonly language: Language
  readonly options: PictureOptions
  /** Merges the change into the options, and computes the data again. */
  readonly setOptions: (change: PictureOptions) => void
  /** The available width in CSS pixels, so that an SVG can be drawn without scaling its text. */
  readonly width: number
  /** Set only in a figure, which has its own controls: the index of the stage to draw. */
  readonly stage?: number
  /** Set only in a figure with `show.actors`: those actors, and what they are doing. */
  readonly cast?: ActListProps | undefined
}

export interface PictureView<Data> {
  readonly Graphic: ComponentType<ViewProps<Data>>
  /** The same information as a table or a list. */
  readonly Text: ComponentType<ViewProps<Data>>
  /** `Graphic` draws the `cast` beside what it acts on. Otherwise a figure draws it above the picture. */
  readonly placesActors?: boolean
  /** Further controls, placed next to the subject selector, also while there is no data. */
  readonly Controls?: ComponentType<ViewProps<Data | undefined>>
  /** Shown while there is no data. A diagram always has data. */
  readonly empty?: Readonly<Record<Language, string>>
  /** A command that creates something to draw. */
  readonly emptyCommand?: string
  /** The label of the subject selector. */
  readonly subjectLabel?: Readonly<Record<Language, string>>
}

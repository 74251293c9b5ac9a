/** Finds the options of a figure's picture for the state of its controls, and the mistakes in how a file sets them. */
import { DIAGRAM_NAMES } from '../../pictures/names.ts'
import { optionProblems } from '../../pictures/option-values.ts'
import type { PictureOptions } from '../../pictures/picture.ts'
import type { Choices } from '../protocol.ts'
import type { Figure, Option, Setting } from './figure.ts'

const optionsOf = ({ pictureOption }: Setting, { value, picture }: Option): PictureOptions => ({
  ...(pictureOption !== undefined && value !== null && { [pictureOption]: String(value) }),
  ...picture,
})

/** Settings override `show.picture.options`, and buttons override both, in the order in which they were pressed. */
export function pictureOptionsOf(figure: Figure, choices: Choices, pressed: readonly string[]): PictureOptions {
  const chosen = figure.settings.map((setting) => optionsOf(setting, setting.options[choices[setting.name]!]!))
  const ofButtons = pressed.map((name) => figure.buttons.find((button) => button.name === name)?.picture)
  return Object.assign({}, figure.show.picture?.options, ...chosen, ...ofButtons)
}

function valueProblems({ name, options }: NonNullable<Figure['show']['picture']>, figure: Figure): readonly string[] {
  const problemsAt = (place: string, values: PictureOptions | undefined): readonly string[] =>
    optionProblems(name, values).map((problem) => `${place}: ${problem}`)
  return [
    ...problemsAt('show.picture.options', options),
    ...figure.settings.flatMap((setting, index) =>
      setting.options.flatMap((option, at) =>
        problemsAt(`settings[${index}].options[${at}]`, optionsOf(setting, option)),
      ),
    ),
    ...figure.buttons.flatMap(({ picture }, index) => problemsAt(`buttons[${index}].picture`, picture)),
  ]
}

/** A diagram is described by the field that has its name. */
const diagramProblems = (picture: NonNullable<Figure['show']['picture']>): readonly string[] =>
  DIAGRAM_NAMES.filter((name) => (picture.name === name) !== (picture[name] !== undefined)).map(
    (name) => `show.picture: "name: ${name}" and the field "${name}" belong together. Set both or neither.`,
  )

export function pictureProblems(figure: Figure): readonly string[] {
  const { show, settings, buttons } = figure
  if (show.picture) return [...diagramProblems(show.picture), ...valueProblems(show.picture, figure)]
  const places = [
    ...settings.flatMap(({ pictureOption, options }, index) =>
      pictureOption !== undefined || options.some(({ picture }) => picture) ? [`settings[${index}]`] : [],
    ),
    ...buttons.flatMap(({ picture }, index) => (picture ? [`buttons[${index}]`] : [])),
  ]
  return places.map((place) => `${place}: it sets options of a picture, but the figure shows none. Add show.picture.`)
}

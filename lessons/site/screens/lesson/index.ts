/** The components that lessons import. */

export { default as Answer } from './Answer.astro'
export { default as Arrow } from './Arrow.astro'
export { default as Box } from './Box.astro'
export { default as BreakPromise } from './BreakPromise.astro'
export { default as Choices } from './Choices.astro'
export { default as Diagram } from './Diagram.astro'
export { default as Exercise } from './Exercise.astro'
export { default as Figure } from './Figure.astro'
export { default as OwnApplication } from './OwnApplication.astro'
export { default as Picture } from './Picture.astro'
export { default as Question } from './Question.astro'

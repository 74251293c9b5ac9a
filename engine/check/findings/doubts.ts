/** The doubts and the questions that several rules and lints share. */
import type { Doubt, Question } from '../model/findings/doubt.ts'

/** A doubt about what the cluster or an image has besides the input. */
export const unseen = (reason: string, question?: Question): Doubt => ({
  about: 'surroundings',
  reason,
  ...(question && { question }),
})

/** The input does what the finding says, but its author may want that. */
export const mayBeMeant = (reason: string): Doubt => ({ about: 'intent', reason })

/** For a doubt that the input speaks against, if `hasEvidence`. */
export const withEvidence = (doubt: Doubt, hasEvidence = true): Doubt =>
  hasEvidence ? { ...doubt, hasEvidence } : doubt

const ASSUME = 'cluster: {assume: '

/** The line of the Config that says that the cluster has these objects. */
export const assumeLine = (titles: readonly string[]): string =>
  `${ASSUME}[${titles.map((title) => JSON.stringify(title)).join(', ')}]}`

/** @param title Such as `Secret shop/db`. */
export const mayExist = (title: string): Doubt =>
  unseen(`something outside the input may create ${title}`, {
    text: `Does your cluster have ${title}?`,
    config: assumeLine([title]),
  })

/** Whether it is a question of `mayExist`, whose own answer only removes findings. */
export const asksForObject = ({ config }: Question): boolean => config?.startsWith(`${ASSUME}["`) === true

export const WHAT_EXISTS: Question = {
  text: 'What does your cluster have besides these files?',
  config: 'cluster: {existing: [FOLDER]}',
}

export const WHICH_NODES: Question & { readonly config: string } = {
  text: 'Which nodes does your cluster have?',
  config: 'cluster: {nodes: [{count: COUNT, cpu: CPUS, memory: SIZE}]}',
}

export const WHICH_CRDS: Question = {
  text: 'Which CustomResourceDefinitions does your cluster have?',
  config: 'cluster: {crds: [FOLDER]}',
}

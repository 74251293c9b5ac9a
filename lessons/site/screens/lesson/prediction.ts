/** The choices of a prediction, and their link to its answer. */

/** A wrong choice says `why` it is tempting, and where the idea fails. */
export type Choice = { readonly text: string; readonly correct: true } | { readonly text: string; readonly why: string }

/**
 * CSS alone shows the answer to a prediction once a choice is open. This also gives the answer the matching state,
 * which screen readers announce and older browsers need. Closing the answer takes the choice back.
 */
export function openAnswersOnChoice(): void {
  for (const answer of document.querySelectorAll<HTMLDetailsElement>('.choices + * + .prediction')) {
    const choices = [...answer.previousElementSibling!.previousElementSibling!.querySelectorAll('details')]
    const openIfChosen = () => {
      if (choices.some(({ open }) => open)) answer.open = true
    }
    // The reader may have chosen before this script arrived.
    openIfChosen()
    for (const choice of choices) choice.addEventListener('toggle', openIfChosen)
    answer.addEventListener('toggle', () => {
      if (!answer.open) for (const choice of choices) choice.open = false
    })
  }
}

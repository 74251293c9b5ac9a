/**
 * Stores and restores the answers to a lesson's questions. Choosing reveals the explanation, so only the first try counts.
 * After a day, the question is blank and can be answered again.
 */
import { addPractice, DAY_MILLIS, loadPractice, type QuizAnswer } from './record.ts'

const recentAnswers = (lesson: string): readonly QuizAnswer[] =>
  loadPractice().quizzes.filter((answer) => answer.lesson === lesson && Date.now() - answer.at < DAY_MILLIS)

export function answerQuiz(lesson: string, question: number, choice: number, isCorrect: boolean): void {
  const first = recentAnswers(lesson).find((answer) => answer.question === question)
  addPractice({ quizzes: [{ lesson, question, at: Date.now(), isCorrect, ...first, choice }] })
}

const questionsOnPage = (): readonly (readonly HTMLInputElement[])[] =>
  [...document.querySelectorAll('.quiz')].map((quiz) => [...quiz.querySelectorAll<HTMLInputElement>('label > input')])

export function storeChoice(lesson: string, input: HTMLInputElement): void {
  for (const [question, choices] of questionsOnPage().entries())
    if (choices.includes(input))
      answerQuiz(lesson, question, choices.indexOf(input), input.parentElement!.classList.contains('correct'))
}

export function restoreChoices(lesson: string): void {
  const questions = questionsOnPage()
  for (const { question, choice } of recentAnswers(lesson)) {
    const choices = questions[question] ?? []
    if (choices[choice] && !choices.some(({ checked }) => checked)) choices[choice].checked = true
  }
}

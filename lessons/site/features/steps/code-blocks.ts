/**
 * Makes the code blocks of a page interactive. A block with a title gets a button that saves it as a file, and a `+5s` line becomes
 * a label of the next command in its block, or else of the last one.
 *
 * In an essay, the button of a command runs it in its place (`run-step.ts`). On other pages, the commands are examples that the reader
 * may have to change, so the button only puts one at the prompt. A phone has no Enter key at hand, and runs it at once.
 */

import { EXIT_COMMENT, exitCodesIn } from '#engine/grading/exit-comment.ts'
import { parseDuration } from '#engine/std/duration.ts'
import { reportBug } from '../../platform/failures.ts'
import { pageLanguage } from '../../platform/language.ts'
import { sendCommand } from '../../session/cluster-worker.ts'
import { currentCluster, showCluster } from '../../session/clusters.ts'
import { registerLessonCommand } from '../../session/file-offer.ts'
import { filesToSave, type LessonFile } from '../../session/lesson-files.ts'
import { savedVersions } from '../../session/recording.ts'
import { getState, notify, subscribe } from '../../session/state.ts'
import { isTableRow } from '../../session/table-row.ts'
import { suggestCommand } from '../../session/terminals.ts'
import { STRINGS, type Strings } from '../../ui/strings.ts'
import { OUTPUT_ELEMENTS, registerStep } from './page-steps.ts'
import type { Press } from './run-step.ts'

const pageStrings = (): Strings => STRINGS[pageLanguage()]

const textOf = (line: Element): string => (line.querySelector('.code')?.textContent ?? '').replace(/\n$/, '')

const isContinuation = (line: Element): boolean => /^>( |$)/.test(textOf(line))

/** The command, including its continuation lines. */
function commandAt(line: Element): string {
  const lines = [textOf(line).slice(2)]
  for (let next = line.nextElementSibling; next && isContinuation(next); next = next.nextElementSibling)
    lines.push(textOf(next).slice(2))
  return lines.join('\n')
}

/** What the block shows between the command and the next one. */
function outputAt(line: Element): string {
  let output = ''
  for (let next = line.nextElementSibling; next && !textOf(next).startsWith('$ '); next = next.nextElementSibling)
    if (!next.matches('.input') && !textOf(next).startsWith('#'))
      output += `${next.getAttribute('data-printed') ?? textOf(next)}\n`
  return output
}

/** A click takes effect in the lesson's cluster once it has started, and not while an earlier state is being viewed. */
function newButton(className: string, text: string, title: string, action: () => void): HTMLButtonElement {
  const button = Object.assign(document.createElement('button'), { type: 'button', className, title })
  button.textContent = text
  button.addEventListener('click', async () => {
    if (!(await showCluster('lesson'))) return
    if (getState().frame?.isViewingPast) notify(pageStrings().pastReadOnly)
    else action()
  })
  return button
}

const saveFile = ({ name, text }: LessonFile): void => sendCommand({ type: 'save', path: name, text })

function fileOf(frame: Element): LessonFile {
  const lines = [...frame.querySelectorAll('.ec-line')].map((line) => `${textOf(line)}\n`)
  return { name: frame.querySelector('.title')!.textContent!, text: lines.join('') }
}

function addSaveButton(frame: HTMLElement, file: LessonFile): void {
  registerStep(frame, { type: 'file', ...file })
  const strings = pageStrings()
  const hint = strings.saveFileHint.replace('{name}', file.name)
  const button = newButton('save-file', strings.saveFile, hint, () => saveFile(file))
  const status = Object.assign(document.createElement('span'), { className: 'file-status', role: 'status' })
  let sessionChanges = 0
  subscribe(() => {
    if (getState().sessionChanges === sessionChanges) return
    sessionChanges = getState().sessionChanges
    const text = currentCluster() === 'lesson' && savedVersions(file.name).at(-1) === file.text ? strings.fileSaved : ''
    if (status.textContent !== text) status.textContent = text
  })
  frame.querySelector('.header')!.append(status, button)
}

const newSpan = (className: string, textContent: string): HTMLSpanElement =>
  Object.assign(document.createElement('span'), { className, textContent })

const newDiv = (className: string): HTMLDivElement => Object.assign(document.createElement('div'), { className })

/** Browsers break lines after a hyphen, which would split `--image` in two. */
function markFlagsAndExitCode(code: Element): void {
  const [comment, exitCode] = EXIT_COMMENT.exec(code.textContent!) ?? []
  const parts = code.textContent!.replace(EXIT_COMMENT, '').split(/(?<= )(--?[\w-]+)/)
  code.replaceChildren(...parts.map((part, at) => (at % 2 === 1 ? newSpan('flag', part) : part)))
  if (comment === undefined) return
  const label = newSpan('exit-comment', comment)
  label.dataset.label = pageStrings().exitsWith.replace('{code}', exitCode!)
  code.append(label)
}

/** Puts the printed output and the place of the live one into the same cell, so that one replaces the other without moving the page. */
function addOutputPlace(line: Element, step: number): void {
  let last = line
  while (last.nextElementSibling && isContinuation(last.nextElementSibling)) last = last.nextElementSibling
  const printed = newDiv('printed-output')
  while (last.nextElementSibling && !/^(\$ |#)/.test(textOf(last.nextElementSibling)))
    printed.append(last.nextElementSibling)
  const live = newDiv('live-place')
  const cell = newDiv('step-output')
  cell.append(printed, live)
  last.after(cell)
  OUTPUT_ELEMENTS.set(step, live)
}

/** The last command of a block shows the result that the reader was asked to predict. */
function revealPrediction(line: Element): void {
  const answer = line.closest('.expressive-code')!.nextElementSibling
  const isLast = line.matches(':not(:has(~ .command))')
  if (isLast && answer?.matches('details.prediction')) answer.setAttribute('open', '')
}

async function runInPlace(button: HTMLElement, press: Press): Promise<void> {
  if (button.ariaBusy) return
  button.ariaBusy = 'true'
  const code = await import('./run-step.ts').catch(() => notify(pageStrings().paneNotLoaded))
  const hasRun = await code?.runStep(press).catch(reportBug)
  button.ariaBusy = null
  if (hasRun) revealPrediction(button.parentElement!)
}

/** Loads what a press needs while the pointer is on its way, so that the first press is quick too. A press reports any failure. */
const loadStepCode = (): Promise<unknown> =>
  Promise.allSettled([import('./run-step.ts').then(({ loadQueries }) => loadQueries()), import('./StepNotice.tsx')])

interface CommandContext {
  readonly isEssay: boolean
  /** The file blocks so far. The list grows as the page is read. */
  readonly files: readonly LessonFile[]
  /** The pause before the command. */
  readonly millis: number
  /** The pause with which the block ends, if this is its last command. */
  readonly millisAfter: number
}

function addCommandButton(line: HTMLElement, { isEssay, files, millis, millisAfter }: CommandContext): void {
  const command = commandAt(line).replace(EXIT_COMMENT, '')
  const earlier = files.length
  const unsavedFiles = () => filesToSave(command, files, earlier, savedVersions)
  const exitCodes = exitCodesIn(commandAt(line))
  const step = registerStep(line, { type: 'command', command, output: outputAt(line), exitCodes })
  registerLessonCommand({ command, line, unsavedFiles })
  // styles/touch.css has the same query.
  const shouldRun = matchMedia('(pointer: coarse), (width < 30rem)').matches
  const typeCommand = (): void => {
    for (const file of unsavedFiles()) saveFile(file)
    if (millis > 0) sendCommand({ type: 'wait', millis })
    suggestCommand(command, { shouldRun })
  }
  const title = pageStrings()[isEssay || shouldRun ? 'runStep' : 'typeCommand']
  // The session of a link from the first release runs in the exercise's cluster, which the essay's steps do not describe.
  const button = newButton('command-button', '▸', title, () =>
    isEssay && getState().preset?.startsWith('lesson:')
      ? void runInPlace(button, { step, command, millisAfter })
      : typeCommand(),
  )
  button.ariaLabel = `${button.title}: ${command}`
  if (isEssay) for (const type of ['mouseenter', 'focus']) button.addEventListener(type, loadStepCode, { once: true })
  const code = line.querySelector<HTMLElement>('.code')!
  markFlagsAndExitCode(code)
  if (millis > 0) code.append(pauseLabel(pageStrings().later, millis))
  if (millisAfter > 0 && isEssay) code.append(pauseLabel(pageStrings().thenWaits, millisAfter))
  line.classList.add('command')
  line.prepend(button)
  if (isEssay) addOutputPlace(line, step)
}

const UNITS = [
  ['hour', 3_600_000],
  ['minute', 60_000],
  ['second', 1000],
] as const

function formatDuration(millis: number): string {
  const [unit, length] = UNITS.find(([, length]) => millis % length === 0) ?? UNITS[2]
  const { lang } = document.documentElement
  // In Chinese, the short form is the usual one, and the course writes a space after a number: 30 秒.
  const format = new Intl.NumberFormat(lang, { style: 'unit', unit, unitDisplay: lang === 'en' ? 'long' : 'short' })
  return format.format(millis / length).replace(/(\d)(?=\p{sc=Han})/u, '$1 ')
}

function pauseLabel(text: string, millis: number): HTMLElement {
  const label = newSpan('later', '')
  label.dataset.label = text.replace('{time}', formatDuration(millis))
  return label
}

/** The length of the pause on a line such as `+5s`, or 0 for any other line. */
function pauseOn(line: Element): number {
  const millis = /^\+\d/.test(textOf(line)) ? parseDuration(textOf(line).slice(1)) : 0
  return typeof millis === 'string' ? 0 : millis
}

function addCommandButtons(block: HTMLElement, page: Pick<CommandContext, 'isEssay' | 'files'>): void {
  const lines = [...block.querySelectorAll<HTMLElement>('.ec-line')]
  const isCommand = (line: Element): boolean => textOf(line).startsWith('$ ')
  const last = lines.findLastIndex(isCommand)
  const finalPause = lines.slice(last + 1).reduce((sum, line) => sum + pauseOn(line), 0)
  let millis = 0
  for (const [index, line] of lines.entries()) {
    if (isCommand(line)) {
      addCommandButton(line, { ...page, millis, millisAfter: index === last ? finalPause : 0 })
      millis = 0
    } else if (pauseOn(line) > 0) {
      millis += pauseOn(line)
      registerStep(line, { type: 'pause', millis: pauseOn(line) })
      line.classList.add('pause')
    }
  }
}

/** Output with aligned columns is hard to read when wrapped, so its font first shrinks a little. */
function markTables(block: HTMLElement): void {
  const lines = [...block.querySelectorAll('.ec-line:not(.command, .pause)')]
  const rows = lines.filter((line) => !textOf(line).startsWith('>') && isTableRow(textOf(line)))
  for (const row of rows) row.classList.add('table-row')
  block.style.setProperty('--columns', String(Math.max(1, ...rows.map((row) => textOf(row).length))))
}

export function addCodeBlockButtons(): void {
  if (!document.querySelector('.stage')) return
  const isEssay = document.querySelector('.lesson-page[data-page]') !== null
  const files: LessonFile[] = []
  for (const frame of document.querySelectorAll<HTMLElement>('.prose .expressive-code .frame')) {
    if (frame.classList.contains('has-title')) {
      files.push(fileOf(frame))
      addSaveButton(frame, files.at(-1)!)
    } else if (frame.querySelector('pre[data-language="console"]')) {
      addCommandButtons(frame, { isEssay, files })
      markTables(frame)
    }
  }
}

/** The tasks that the page's text shows. A narrow screen hides that text behind the workspace, which therefore repeats them. */
import { signal } from '@preact/signals-core'
import type { ComponentChildren } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { useSignal } from '../../platform/use-signal.ts'
import type { TaskProps } from './Task.tsx'

export interface ListedTask extends TaskProps {
  /** Set if the task stands for a panel with a list of its own, such as the project's trials. */
  readonly panel?: { readonly label: string; readonly content: ComponentChildren }
}

const listed = new Map<object, ListedTask>()
const tasks = signal<readonly ListedTask[]>([])

function setListed(owner: object, task: ListedTask | undefined): void {
  if (task) listed.set(owner, task)
  else listed.delete(owner)
  tasks.value = [...listed.values()]
}

/** Lists a task for as long as the calling component is mounted. */
export function useTaskListing(task: ListedTask): void {
  const owner = useRef(undefined)
  useEffect(() => setListed(owner, task))
  useEffect(() => () => setListed(owner, undefined), [])
}

export const listedTasks = (): readonly ListedTask[] => tasks.peek()

export const useListedTasks = (): readonly ListedTask[] => useSignal(tasks)

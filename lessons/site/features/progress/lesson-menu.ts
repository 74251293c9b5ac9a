/** Fills the header's menu with the lessons. The list is a file of its own, because a copy in every page takes 2 MB of the site. */
import { markSolved } from './solved.ts'

interface MenuLesson {
  readonly title: string
  readonly path: string
  readonly exercise: string
  /** The ids of the paths that have it. */
  readonly paths: readonly string[]
  /** Marks a lesson of the core path. */
  readonly label?: string | undefined
}

export interface MenuModule {
  readonly title: string
  readonly lessons: readonly MenuLesson[]
}

function elementWith<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const element = document.createElement(tag)
  element.append(...children)
  return element
}

function lessonItem({ title, path, exercise, label }: MenuLesson): HTMLElement {
  const link = elementWith('a', title)
  link.href = path
  link.dataset.exercise = exercise
  if (path === location.pathname) link.ariaCurrent = 'page'
  return elementWith('li', link, ...(label ? [elementWith('small', label)] : []))
}

function moduleSection({ title, lessons }: MenuModule): HTMLElement {
  const list = elementWith('ul', ...lessons.map(lessonItem))
  list.className = 'menu-lessons'
  const heading = elementWith('h2', title)
  heading.dataset.chapter = ''
  return elementWith('section', heading, list)
}

/** The lessons replace a link to the home page, which lists them too. It stays if they cannot be loaded. */
export async function loadLessonMenu(menu: HTMLElement): Promise<void> {
  const placeholder = menu.querySelector<HTMLElement>('[data-lessons]')
  const response = placeholder && (await fetch(placeholder.dataset.lessons!).catch(() => undefined))
  if (!placeholder || !response?.ok) return
  const modules = (await response.json()) as readonly MenuModule[]
  placeholder.replaceWith(...modules.map(moduleSection))
  markSolved()
}

/** The lessons of the header's menu, in one language. */

import type { APIRoute, GetStaticPaths } from 'astro'
import { pathsWith } from '../../build/course.ts'
import { modulesIn } from '../../build/curriculum.ts'
import type { MenuModule } from '../../features/progress/lesson-menu.ts'
import { DEFAULT_PATH } from '../../features/progress/path-ids.ts'
import { languageOf, pathTo } from '../../platform/paths.ts'

const CORE_LABEL = { en: 'Core path', 'zh-cn': '核心路线' } as const

export const getStaticPaths: GetStaticPaths = () => [undefined, 'zh-cn'].map((locale) => ({ params: { locale } }))

export const GET: APIRoute = async ({ params }) => {
  const language = languageOf(params.locale)
  const menu: readonly MenuModule[] = (await modulesIn(language)).map((module) => ({
    title: module.title,
    lessons: module.lessons.map(({ id, title, exercise }) => ({
      title,
      path: pathTo(language, id),
      exercise: exercise ?? id,
      paths: pathsWith(id),
      label: pathsWith(id).includes(DEFAULT_PATH) ? CORE_LABEL[language] : undefined,
    })),
  }))
  return Response.json(menu)
}

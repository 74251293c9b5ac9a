/** Follows the pages of the manual that the gate leaves out. */
import { followPages, isFirstPage, PAGES_WITH_COMMANDS } from './pages.ts'

followPages(PAGES_WITH_COMMANDS.filter((page) => !isFirstPage(page)))

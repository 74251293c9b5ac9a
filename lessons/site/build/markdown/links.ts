/** A Markdown plugin that links bold terms to the glossary and puts the site's base path before root-relative links. */
import type { HastPluginDefinition, PluginFactoryContext } from 'satteri'
import { PACKAGE_FILE } from '../../platform/package-file.ts'
import { anchorOf, findTerm } from './glossary.ts'

export const linkPlugin =
  (base: string): ((context: PluginFactoryContext) => HastPluginDefinition) =>
  ({ fileURL }) => {
    const root = base.replace(/\/$/, '')
    const language = fileURL?.pathname.endsWith('zh-cn.mdx') ? 'zh-cn' : 'en'
    const glossary = `${root}${language === 'en' ? '' : '/zh-cn'}/glossary/`
    return {
      name: 'kubefold-links',
      element: [
        {
          filter: ['a'],
          visit(node, context) {
            const { href } = node.properties
            if (typeof href === 'string' && /^\/(?!\/)/.test(href)) context.setProperty(node, 'href', root + href)
            // Astro would fetch the whole package as soon as the pointer passes over its link.
            if (href === `/${PACKAGE_FILE}`) context.setProperty(node, 'data-astro-prefetch', 'false')
          },
        },
        {
          filter: ['strong'],
          visit(node, context) {
            const entry = findTerm(context.textContent(node))
            if (!entry) return
            const properties = { href: `${glossary}#${anchorOf(entry)}`, className: ['term'], title: entry[language] }
            context.wrapNode(node, { type: 'element', tagName: 'a', properties, children: [] })
          },
        },
      ],
    }
  }

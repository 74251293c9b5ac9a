/** Applies the step `image` of a Check to the image rules. */
import type { ImageRule, ImageSettings } from '../../../images/registry/image-settings.ts'
import { getOwn } from '../../../std/own.ts'
import type { ImageChange } from '../file/check-file.ts'

/** The fields of `request` and of each path that the step does not give keep their values. */
function changedRule(rule: ImageRule, { startup, request, paths }: ImageChange): ImageRule {
  const changedPaths = Object.entries(paths ?? {}).map(([path, settings]) => [
    path,
    { ...getOwn(rule.paths, path), ...settings },
  ])
  return {
    ...rule,
    ...(startup !== undefined && { startup }),
    ...(request && { request: { ...rule.request, ...request } }),
    ...(paths && { paths: { ...rule.paths, ...Object.fromEntries(changedPaths) } }),
  }
}

export const withImageChange = (images: ImageSettings, change: ImageChange): ImageSettings => ({
  ...images,
  rules: images.rules.map((rule) => (rule.match === change.image ? changedRule(rule, change) : rule)),
})

/** Words an image rule that applies to no container, such as `{match: shop/web}` beside the image `registry.example/shop/web`. */

/** `container` is set if the rule applies only to containers of that name. */
export function unmatchedImageRuleText(match: string, container?: string): string {
  const subject = container === undefined ? 'image' : `image of a container named "${container}"`
  return `the image rule "${match}" matches no ${subject}`
}

export const UNMATCHED_IMAGE_RULE_FIX = 'Name an image of the manifests or of a step, or remove the rule.'

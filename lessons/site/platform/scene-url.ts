/** The URL at which the site publishes a scene. `path` comes from `sitePathOf`, or is the id of a review task's exercise. */

export const sceneUrl = (path: string): string =>
  `${import.meta.env.BASE_URL.replace(/\/$/, '')}/exercises/${path}.json.gz`

/** The npm package of kubefold without the course, which the build puts into the root of the site for learners to take home. */

/** The name has no version, so that links to it keep working. The lesson's workflow installs `kubefold-*.tgz`. */
export const PACKAGE_FILE = 'kubefold-cli.tgz'

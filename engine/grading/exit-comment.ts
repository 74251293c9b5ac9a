/** The comment with which a lesson or a script marks a command that is meant to fail, such as `# exit 1` or `# exit 1, 3`. */
export const EXIT_COMMENT = /[ \t]+# exit (\d+(?:, \d+)*)[ \t]*$/m

export const exitCodesIn = (command: string): readonly number[] | undefined =>
  EXIT_COMMENT.exec(command)?.[1]?.split(',').map(Number)

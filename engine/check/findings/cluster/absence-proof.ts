/** The evidence from outside the input that something is missing, and the lines in which a finding cites it. */
import type { LinkChange } from '../../model/objects/link-change.ts'
import type { FindingText } from '../rule.ts'

export interface AbsenceProof {
  /** The live cluster that lacks it too. */
  readonly absentFrom?: string | undefined
  /** The user has said that the files are everything. */
  readonly isSelfContained?: boolean | undefined
  readonly change?: LinkChange | undefined
}

const CHANGE_TEXTS: Readonly<Record<LinkChange, string>> = {
  broken: 'This reference resolved before the change, and no longer does.',
  'target-renamed': 'The change renames or moves the target, but does not update this field.',
  'may-be-optional':
    'This reference resolved before the change, and no longer does. The application may work without it.',
  'target-stays':
    'The base has what this field refers to. The change does not delete that from the cluster, but a new installation would lack it.',
  'target-moves':
    'This reference resolved within the files before the change. From now on, something else must provide its target.',
}

export const proofLines = ({ absentFrom, isSelfContained, change }: AbsenceProof): readonly string[] => [
  ...(change ? [CHANGE_TEXTS[change]] : []),
  ...(absentFrom ? [`Nothing in ${absentFrom} satisfies the reference either.`] : []),
  ...(isSelfContained ? ['The files are checked as self-contained, so nothing outside them provides the target.'] : []),
]

/** @param details Further lines of the finding. */
export function citing(proof: AbsenceProof, ...details: readonly string[]): Pick<FindingText, 'because'> {
  const because = [...proofLines(proof), ...details]
  return because.length > 0 ? { because } : {}
}

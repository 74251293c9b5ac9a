/** The evidence from outside the input that something is missing, and the lines in which a finding cites it. */
import type { LinkChange } from '../../model/link-change.ts'
import type { FindingText } from '../rule.ts'

export interface AbsenceProof {
  /** The live cluster that lacks it too. */
  readonly absentFrom?: string | undefined
  /** The user has said that the files are everything. */
  readonly isSelfContained?: boolean | undefined
  readonly change?: LinkChange | undefined
}

const CHANGE_TEXTS: Readonly<Record<LinkChange, string>> = {
  broken: 'This field refers to something that exists in the base, and to nothing after the change.',
  'target-renamed':
    'The change gives what this field refers to another name or namespace, and does not update the field.',
  'target-stays':
    'The base has what this field refers to. The change does not delete that from the cluster, but a new installation would lack it.',
  'target-moves':
    'In the base, the files define what this field refers to. From now on, something else must provide it.',
}

export const proofLines = ({ absentFrom, isSelfContained, change }: AbsenceProof): readonly string[] => [
  ...(change ? [CHANGE_TEXTS[change]] : []),
  ...(absentFrom ? [`Nothing in ${absentFrom} satisfies the reference either.`] : []),
  ...(isSelfContained ? ['The files are checked as self-contained, so the cluster does not have it beforehand.'] : []),
]

/** @param details Further lines of the finding. */
export function citing(proof: AbsenceProof, ...details: readonly string[]): Pick<FindingText, 'because'> {
  const because = [...proofLines(proof), ...details]
  return because.length > 0 ? { because } : {}
}

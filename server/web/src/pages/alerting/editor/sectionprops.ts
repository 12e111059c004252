import type { Rule } from '../../../api/alertrules'

export type SectionProps = {
  rule: Rule
  change: (part: Partial<Rule>) => void
  isAdvanced: boolean
  /** The user has tried to save, so empty required fields show an error. */
  showErrors: boolean
}

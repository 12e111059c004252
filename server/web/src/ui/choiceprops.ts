import type { ComponentChildren } from 'preact'
import type { TriggerProps } from './menu'

export type Option = { value: string; text: string; hint?: string }

export type ChoiceProps = {
  options: Option[]
  selected: string[]
  /** `again`: this is not the first change since the list was opened. */
  onSelect: (values: string[], again: boolean) => void
  multi?: boolean
  /** The accessible name of the control. */
  label: string
  /** The number of further options on the server. Typing searches for them. */
  more?: number
  /** Send every search to the server, even if all options are loaded. */
  asks?: boolean
  /** The search text that the server returned the options for. They are shown even if they do not contain it. */
  answers?: string | undefined
  /** The search text can be selected as a value of its own. */
  acceptsTyped?: boolean
  onSearch?: (text: string) => void
  /** The value that means "all" and excludes the others, such as `$__all`. */
  allValue?: string
  trigger: (button: TriggerProps) => ComponentChildren
}

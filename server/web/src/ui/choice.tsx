import type { ComponentChildren, JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { later } from './later'
import type { TriggerProps } from './menu'

export type Option = { value: string; text: string; hint?: string }

export type ChoiceProps = {
  options: Option[]
  selected: string[]
  /** `again`: not the first change since the list was opened */
  onSelect: (values: string[], again: boolean) => void
  multi?: boolean
  /** Name of the control. */
  label: string
  /** How many more the server knows; typing asks it. */
  more?: number
  /** Every search goes to the server, also while all options are here. */
  asks?: boolean
  /** The options are the server's answer to this text, whatever their own texts are. */
  answers?: string | undefined
  onSearch?: (text: string) => void
  /** Value that stands for all and excludes the others, such as `$__all`. */
  allValue?: string
  trigger: (button: TriggerProps) => ComponentChildren
}

const useChoiceList = later(() => import('./choicelist'))

/** A select of one or several values in a popover: typed text filters, arrows move, Enter picks or ticks, Ctrl+Enter ticks this alone, Esc closes. */
export function Choice(props: ChoiceProps): JSX.Element {
  const [open, setOpen] = useState(false)
  // Fetched before it is opened: the node may be gone by then.
  const ChoiceList = useChoiceList(true)
  const button = useRef<HTMLButtonElement | null>(null)
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return
    event.preventDefault()
    setOpen(true)
  }
  return (
    <>
      {props.trigger({ ref: (element) => { button.current = element }, 'aria-haspopup': 'listbox', 'aria-expanded': open ? 'true' : 'false', onClick: () => setOpen(!open), onKeyDown })}
      {open && ChoiceList && <ChoiceList {...props} anchor={button.current} onClose={() => setOpen(false)} />}
    </>
  )
}

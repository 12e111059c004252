import type { JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { later } from './later'
import type { ChoiceProps } from './choiceprops'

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

import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { later } from './later'
import type { Question } from './question'

const asked = signal<{ question: Question; answer: (yes: boolean) => void } | undefined>(undefined)

/** Asks before an act; false on cancel. */
export function ask(question: Question): Promise<boolean> {
  return new Promise((resolve) => {
    asked.value?.answer(false)
    asked.value = { question, answer: (yes) => { asked.value = undefined; resolve(yes) } }
  })
}

const useAsking = later(() => import('./asking'))

/** Stands once in the frame and shows what `ask` asks. */
export function AskHost(): JSX.Element | null {
  const open = asked.value
  const Asking = useAsking(open)
  return open && Asking ? <Asking key={open.question.title} {...open} /> : null
}

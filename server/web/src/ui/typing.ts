// What follows typing: questions that wait for a pause, and drafts that outlive a look at another page.
import { useEffect, useState } from 'preact/hooks'
import type { Result } from '../api/result'
import { useData, type Data } from './usedata'

const PAUSE_MS = 400

/** A text once it has stood still for a moment. */
export function useSettled(text: string, pause = PAUSE_MS): string {
  const [settled, setSettled] = useState(text)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), pause)
    return () => clearTimeout(timer)
  }, [text])
  return settled
}

/** The answer to a question that is being typed; `loading` while it is that of an earlier one. */
export function useAnswer<Question, T>(question: Question, load: (question: Question, signal: AbortSignal) => Promise<Result<T>>): Data<T> {
  const typed = JSON.stringify(question)
  const settled = useSettled(typed)
  const answer = useData(settled, (signal) => load(question, signal))
  return { ...answer, loading: answer.loading || typed !== settled }
}

const drafts = new Map<string, unknown>()
addEventListener('beforeunload', (event) => {
  if (drafts.size > 0) event.preventDefault()
})

/** Edits that are not saved; setting undefined drops them. */
export function useDraft<T>(key: string): [T | undefined, (draft: T | undefined) => void] {
  const [, setRound] = useState(0)
  const set = (draft: T | undefined): void => {
    if (draft === undefined) drafts.delete(key)
    else drafts.set(key, draft)
    setRound((before) => before + 1)
  }
  return [drafts.get(key) as T | undefined, set]
}

import { createContext } from 'preact'
import type { Source } from '../sources'

/** `dotted` stands for languages whose names contain dots: LogsQL and TraceQL. */
export type CodeLanguage = 'promql' | 'logql' | 'dotted' | 'sql' | 'json' | 'text'

export type CodeProps = {
  language: CodeLanguage
  label: string
  value: string
  onChange: (value: string) => void
  example?: string | undefined
}

/** Completion sources for the code fields of one query. `words` receives the text before the cursor and the whole text. */
export type Vocabulary = { source?: Source; variables?: string[]; words?: (before: string, whole: string) => Promise<string[]> }

export const CodeVocabulary = createContext<Vocabulary>({})

/** Whether a key event should run the query. */
export const runsQuery = (event: KeyboardEvent): boolean => event.key === 'Enter' && (event.ctrlKey || event.metaKey || event.shiftKey)

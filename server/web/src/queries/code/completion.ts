// Imported by file path: the package's entry point adds a linter and an HTTP client (17 kB), and the linter does not support variables.
import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete'
import type { Extension } from '@codemirror/state'
import { LanguageType, promQLLanguage, type PrometheusClient } from '@prometheus-io/codemirror-promql'
import { HybridComplete } from '@prometheus-io/codemirror-promql/dist/esm/complete/hybrid'
import type { CodeLanguage, Vocabulary } from './codeprops'
import { labelValues, METRIC, metricMetadata } from '../labels'
import type { Source } from '../sources'

const clientOf = (source: Source): PrometheusClient => ({
  metricNames: () => labelValues(source, METRIC),
  labelNames: (metric) => labelValues(source, undefined, metric),
  labelValues: (label, metric) => labelValues(source, label, metric),
  metricMetadata: () => metricMetadata(source),
  series: () => Promise.resolve([]),
  flags: () => Promise.resolve({}),
})

const completionSource = (from: number, words: string[]): CompletionResult => ({
  from,
  options: [...new Set(words)].map((label) => ({ label })),
})

const WORD: Partial<Record<CodeLanguage, RegExp>> = { logql: /(?<=[=~]")[^"]*|\w*/, dotted: /(?<=[=~:] ?")[^"]*|[\w.]*/ }

async function complete(
  context: CompletionContext,
  language: CodeLanguage,
  { source, variables = [], words }: Vocabulary,
): Promise<CompletionResult | null> {
  const variable = context.matchBefore(/\$\w*/)
  if (variable) return completionSource(variable.from, variables)
  // The query may be complete, and Tab or Enter would insert an unwanted completion.
  if (!context.explicit && context.matchBefore(/[)\]}]\s*|(?<![\w.])\d+/)) return null
  if (language === 'promql') return new HybridComplete(source && clientOf(source)).promQL(context)
  if (!words || !(context.explicit || context.matchBefore(/[\w.{[]|[=~:]"|\| /))) return null
  const word = context.matchBefore(WORD[language] ?? /[\w@-]*/)
  return completionSource(word?.from ?? context.pos, await words(context.state.sliceDoc(0, context.pos), context.state.sliceDoc()))
}

export const completion = (language: CodeLanguage, vocabulary: () => Vocabulary): Extension => [
  language === 'promql' ? promQLLanguage(LanguageType.PromQL) : [],
  autocompletion({ icons: false, override: [(context) => complete(context, language, vocabulary())] }),
]

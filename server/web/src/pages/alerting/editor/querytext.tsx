import type { JSX } from 'preact'
import type { Step } from '../../../api/alertrules'
import { CodeVocabulary, type CodeLanguage } from '../../../queries/code/codeprops'
import { CodeField } from '../../../queries/codefield'
import { LOGQL } from '../../../queries/languages/loki'
import { NO_SCOPE } from '../../../queries/scope'
import { refOf, resolveSource } from '../../../queries/sources'
import { languageName } from '../../../queries/sourcetypes'
import { t } from '../../../ui/i18n'
import type { ValueProps } from '../forms/fields'
import { queryText } from './steps'

const LANGUAGES: Record<string, [CodeLanguage, example: string]> = {
  logql: ['logql', 'sum(count_over_time({job="api"} |= "error" [5m]))'],
  influx: ['sql', 'SELECT mean("value") FROM "cpu" WHERE $timeFilter GROUP BY time(1m)'],
}

/** The text of a rule's query. PromQL and LogQL get completions from the data source. */
export function QueryText({ value: step, onValue, error }: ValueProps<Step> & { error: string | undefined }): JSX.Element {
  const source = resolveSource(refOf(step.datasourceUid), NO_SCOPE)
  const [language, example] = LANGUAGES[languageName(source.type) ?? ''] ?? ['promql', 'rate(http_requests_total[5m])']
  const words = async (before: string, whole: string): Promise<string[]> => (await LOGQL.words?.(source, before, whole)) ?? []
  const change = (text: string): void =>
    onValue({ ...step, model: { ...step.model, ...(language === 'sql' ? { query: text, rawQuery: true } : { expr: text }) } })
  return (
    <CodeVocabulary.Provider value={{ source, ...(language === 'logql' && { words }) }}>
      <CodeField
        language={language}
        label={t('explore.query')}
        example={t('query.example', example)}
        value={queryText(step)}
        error={error}
        onChange={change}
      />
    </CodeVocabulary.Provider>
  )
}

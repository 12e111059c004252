// The fields for creating panels from a question: the text, the data source and the suggested panels.
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { ok, type Result } from '../../api/result'
import { fetchLabels, labelValues, METRIC } from '../../queries/labels'
import { knownSources, type SourceRef } from '../../queries/sources'
import { languageName } from '../../queries/sourcetypes'
import { SelectField, TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { FormError, validationFailure } from '../../ui/saving'
import { useDebouncedRequest } from '../../ui/typing'
import type { JsonObject } from '../json'
import { candidatesFor, parseQuestion, suggestionOf, type Suggestion } from './suggest'
import '../options.css'

/** Metrics without samples in this period are not suggested. */
const RECENT_MS = 6 * 3_600_000

async function suggest({ text, source }: { text: string; source: SourceRef }): Promise<Result<Suggestion[]>> {
  if (!text.trim()) return ok([])
  const [question, recent] = [parseQuestion(text), { ...source, range: { from: Date.now() - RECENT_MS, to: Date.now() } }]
  const metrics = await fetchLabels(recent, METRIC)
  if (!metrics.ok) return metrics
  const found = await Promise.all(
    candidatesFor(question, metrics.value).map(async (candidate) =>
      suggestionOf(question, candidate, question.by.length > 0 ? await labelValues(recent, undefined, candidate.metric) : []),
    ),
  )
  if (found.length === 0) return validationFailure(t('edit.noMetric', metrics.value.length, text))
  return ok(found.toSorted((a, b) => a.unknown.length - b.unknown.length))
}

const panelOf = ({ title, expr, legend, unit }: Suggestion, datasource: SourceRef): JsonObject => ({
  type: 'timeseries',
  title,
  datasource,
  targets: [{ refId: 'A', datasource, expr, legendFormat: legend }],
  fieldConfig: { defaults: { unit }, overrides: [] },
  options: {},
})

/** `panels` returns the selected suggestions. The best one is selected initially. */
export function useQuestion(): { text: string; fields: JSX.Element; panels: () => Promise<Result<JsonObject[]>> } {
  const sources = knownSources().filter(({ type }) => languageName(type) === 'promql')
  const [{ text, uid, ticks }, setInput] = useState({ text: '', uid: '', ticks: {} as Record<string, boolean> })
  const chosen = sources.find((one) => one.uid === uid) ?? sources[0]
  const source = { type: chosen?.type ?? '', uid: chosen?.uid ?? '' }
  const { value = [], error, loading } = useDebouncedRequest({ text, source }, suggest)
  const isTicked = (one: Suggestion, at: number): boolean => ticks[one.expr] ?? at === 0
  const panels = async (): Promise<Result<JsonObject[]>> => {
    const found = loading ? await suggest({ text, source }) : ok(error ? [] : value)
    const ticked = found.ok ? found.value.filter(isTicked) : []
    return ticked.length > 0 ? ok(ticked.map((one) => panelOf(one, source))) : validationFailure(t('edit.noneTicked'))
  }
  const fields = (
    <>
      <TextField
        label={t('edit.question')}
        value={text}
        onValue={(next) => setInput({ text: next, uid, ticks: {} })}
        autocomplete="off"
        maxLength={189}
        help={t('edit.questionHelp')}
      />
      <SelectField
        label={t('edit.kindSource')}
        value={source.uid}
        options={sources.map((one) => ({ value: one.uid, text: one.name }))}
        onValue={(next) => setInput({ text, uid: next, ticks: {} })}
      />
      <FormError error={error} />
      {!error && value.length > 0 && (
        <fieldset class="edit-options" aria-busy={loading}>
          <legend>{t('edit.suggested')}</legend>
          {value.map((one, at) => (
            <label key={at}>
              <input
                type="checkbox"
                checked={isTicked(one, at)}
                onChange={() => setInput({ text, uid, ticks: { ...ticks, [one.expr]: !isTicked(one, at) } })}
              />
              <b>{one.title}</b> <code>{one.expr}</code>
              {one.unknown.length > 0 && <span>{t('edit.noLabel', one.unknown.join(', '))}</span>}
            </label>
          ))}
        </fieldset>
      )}
    </>
  )
  return { text, fields, panels }
}

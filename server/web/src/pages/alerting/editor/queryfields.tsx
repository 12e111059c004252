import type { JSX } from 'preact'
import type { Step } from '../../../api/alertrules'
import { record, unknown } from '../../../api/decode'
import { SelectField, TextField } from '../../../ui/field'
import { msg, t, type PlainId } from '../../../ui/i18n'
import { later } from '../../../ui/later'
import { sourceChoices, sourceOf } from '../forms/choices'
import { JsonField, PickField, SecondsField, labelledChoices, type ValueProps } from '../forms/fields'
import { QueryText } from './querytext'
import { isInstant, languageOf, newQuery, withInstant } from './steps'

const SCENARIOS: Record<string, PlainId> = {
  random_walk: msg('alerting.randomWalk'),
  csv_metric_values: msg('alerting.givenValues'),
  no_data_points: msg('alerting.noData'),
  random_walk_with_error: msg('alerting.error'),
}

const useSourceForm = later(() => import('./sourceform'))

/** Keeps the query text if the new data source uses the same language. */
function withSource(step: Step, uid: string): Step {
  const { type } = sourceOf(uid)
  const blankQuery = newQuery(step.refId, uid, type)
  const before = sourceOf(step.datasourceUid).type
  const isAlike = before ? languageOf(before) === languageOf(type) : Object.keys(blankQuery.model).some((name) => name in step.model)
  return isAlike ? { ...step, datasourceUid: uid, model: { ...step.model, datasource: { uid, type } } } : blankQuery
}

export function QueryFields({
  value: step,
  onValue,
  isAdvanced,
  error,
}: ValueProps<Step> & { isAdvanced: boolean; error: string | undefined }): JSX.Element {
  const { model } = step
  const { type } = sourceOf(step.datasourceUid)
  const language = languageOf(type)
  const change = (part: Step['model']): void => onValue({ ...step, model: { ...model, ...part } })
  const isBuilt = language === 'influx' && Boolean(model['measurement']) && !model['rawQuery']
  const hasForm = !['expr', 'influx', 'test'].includes(language)
  const SourceForm = useSourceForm(hasForm)
  const json = (
    <JsonField label={t('alerting.asJson')} decoder={record(unknown)} value={model} onValue={(next) => onValue({ ...step, model: next })} />
  )
  return (
    <>
      <SourceFields value={step} onValue={onValue} isAdvanced={isAdvanced} />
      {language === 'test' ? (
        <div class="alert-fields">
          <PickField
            label={t('alerting.scenario')}
            value={String(model['scenarioId'] ?? 'random_walk')}
            onValue={(scenarioId) => change({ scenarioId })}
            options={labelledChoices(SCENARIOS)}
          />
          {model['scenarioId'] === 'csv_metric_values' && (
            <TextField
              label={t('alerting.values')}
              placeholder="1,20,90"
              value={String(model['stringInput'] ?? '')}
              onValue={(stringInput) => change({ stringInput })}
            />
          )}
        </div>
      ) : hasForm && SourceForm ? (
        <SourceForm value={step} onValue={onValue} error={error} />
      ) : isBuilt || hasForm ? (
        json
      ) : (
        <QueryText value={step} onValue={onValue} error={error} />
      )}
      {isAdvanced && !isBuilt && (
        <details class="alert-more">
          <summary>{t('alerting.moreSettings')}</summary>
          {json}
        </details>
      )}
    </>
  )
}

function SourceFields({ value: step, onValue, isAdvanced }: ValueProps<Step> & { isAdvanced: boolean }): JSX.Element {
  const range = step.relativeTimeRange ?? { from: 0, to: 0 }
  const language = languageOf(sourceOf(step.datasourceUid).type)
  return (
    <div class="alert-fields">
      <PickField
        label={t('explore.source')}
        value={step.datasourceUid}
        onValue={(uid) => onValue(withSource(step, uid))}
        options={sourceChoices()}
      />
      {language === 'expr' && (
        <SelectField
          label={t('alerting.asksFor')}
          value={isInstant(step) ? 'instant' : 'range'}
          onValue={(kind) => onValue(withInstant(step, kind === 'instant'))}
          options={labelledChoices({ instant: msg('alerting.instant'), range: msg('alerting.range') })}
        />
      )}
      {(isAdvanced || !isInstant(step)) && (
        <SecondsField
          label={t('alerting.lookBack')}
          value={range.from}
          onValue={(from) => onValue({ ...step, relativeTimeRange: { ...range, from } })}
        />
      )}
      {isAdvanced && (
        <SecondsField
          label={t('alerting.leavesOut')}
          value={range.to}
          onValue={(to) => onValue({ ...step, relativeTimeRange: { ...range, to } })}
        />
      )}
    </div>
  )
}

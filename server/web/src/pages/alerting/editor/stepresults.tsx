import type { JSX } from 'preact'
import type { Preview } from '../../../api/alertrules'
import { Banner } from '../../../ui/banner'
import { countText } from '../../../ui/format'
import { t } from '../../../ui/i18n'
import { Labels, Rows } from '../parts'
import { valueText } from '../statelabels'

function StepResult({ step }: { step: Preview['steps'][number] }): JSX.Element {
  const title = t('alerting.stepResult', step.refId, countText(step.total))
  return (
    <details class="alert-more">
      <summary>{step.error ? `${step.refId}: ${t('alerting.error')}` : title}</summary>
      <div class="alert-scroll" tabIndex={0}>
        <Rows
          label={title}
          rows={step.values}
          none={step.error || t('panel.noData')}
          columns={[
            { id: 'labels', title: t('alerting.instance'), cell: ({ labels }) => <Labels of={labels} /> },
            { id: 'value', title: t('alerting.value'), number: true, cell: ({ value }) => valueText(value) },
          ]}
        />
      </div>
      {step.total > step.values.length && <p class="soft caption">{t('alerting.firstSeries', step.values.length)}</p>}
    </details>
  )
}

/** The result of each query and expression of a previewed rule, and their warnings. */
export function StepResults({ of }: { of: Preview }): JSX.Element {
  return (
    <>
      {of.steps.length > 0 && (
        <div class="card-body">
          {of.steps.map((step) => (
            <StepResult key={step.refId} step={step} />
          ))}
        </div>
      )}
      {of.warning && (
        <Banner state="warning" word={t('notice.warning')}>
          {of.warning}
        </Banner>
      )}
    </>
  )
}

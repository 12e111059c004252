import type { ComponentChildren } from 'preact'
import type { Preview } from '../../../api/alertrules'
import { StateWord } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'
import type { Column } from '../../../ui/table'
import { Labels } from '../parts'
import { instanceState, measuredText, valueText } from '../statelabels'

type Instance = Preview['instances'][number] & { measured?: Record<string, string> }

/** Columns for both current and previewed alert instances. */
export const instanceColumns = (common: string[], marks?: (alert: Instance) => ComponentChildren): Column<Instance>[] => [
  {
    id: 'state',
    title: t('alerting.state'),
    cell: (alert) => {
      const { reason, ...state } = instanceState(alert.state)
      return (
        <span class="alert-marks">
          <StateWord {...state} />
          {reason && <span class="muted caption"> {reason}</span>}
          {marks?.(alert)}
        </span>
      )
    },
  },
  {
    id: 'labels',
    title: t('alerting.instance'),
    cell: ({ labels, annotations }) => (
      <span class="alert-why">
        <Labels of={labels} without={common} /> <span class="soft">{annotations['summary']}</span>
      </span>
    ),
  },
  {
    id: 'value',
    title: t('alerting.value'),
    number: true,
    cell: (alert) => (
      <span class="alert-value" data-caption={t('alerting.value')}>
        {alert.measured ? measuredText(alert.measured) : valueText(alert.value)}
      </span>
    ),
  },
]

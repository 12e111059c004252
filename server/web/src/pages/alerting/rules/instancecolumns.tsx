import type { Preview } from '../../../api/alertrules'
import { StateWord } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'
import type { Column } from '../../../ui/table'
import { Labels } from '../parts'
import { instanceState, valueText } from '../words'

/** Of alerts as they are, and as they would be. */
export const instanceColumns = (common: string[]): Column<Preview['instances'][number]>[] => [
  {
    id: 'state',
    title: t('alerting.state'),
    cell: (alert) => {
      const { reason, ...state } = instanceState(alert.state)
      return (
        <>
          <StateWord {...state} />
          {reason && <span class="muted caption"> {reason}</span>}
        </>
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
  { id: 'value', title: t('alerting.value'), number: true, cell: (alert) => <span class="alert-value">{valueText(alert.value)}</span> },
]

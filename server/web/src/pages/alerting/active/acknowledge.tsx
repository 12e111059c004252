import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { acknowledge } from '../../../api/alerthistory'
import type { ActiveAlert } from '../../../api/alerting'
import { TextField } from '../../../ui/field'
import { t } from '../../../ui/i18n'
import { FormDialog } from '../../../ui/saving'
import { toast } from '../../../ui/toast'
import { NumberField } from '../forms/fields'
import { Labels } from '../parts'

/** A percentage or a ratio near its maximum cannot get 10 % worse, so it may get half of the way. */
function usualWorseBy({ measured }: ActiveAlert): number {
  const values = Object.values(measured).map(Number)
  const share = Math.max(0, ...values.map((value) => (value < 1 ? value : value / 100)).filter((one) => one < 1))
  return share > 1 / 1.1 ? Math.round((500 * (1 - share)) / share) / 10 : 10
}

export function AcknowledgeForm({
  alert,
  onClose,
  onSaved,
}: {
  alert: ActiveAlert
  onClose: () => void
  onSaved: () => void
}): JSX.Element {
  const [terms, setTerms] = useState({ comment: '', worseByPercent: usualWorseBy(alert), idleMinutes: 10 })
  return (
    <FormDialog
      narrow
      title={t('alerting.acknowledgeTitle')}
      submitLabel={t('alerting.acknowledge')}
      save={() => acknowledge(alert, terms)}
      onClose={onClose}
      onSaved={() => {
        toast(t('alerting.acknowledged'))
        onSaved()
      }}
    >
      <p class="strong">{alert.annotations['summary'] || alert.labels['alertname']}</p>
      <Labels of={alert.labels} />
      <p class="soft">{t('alerting.acknowledgeAbout')}</p>
      <TextField
        label={t('alerting.note')}
        help={t('alerting.commentHelp')}
        value={terms.comment}
        onValue={(comment) => setTerms({ ...terms, comment })}
      />
      <div class="alert-fields">
        <NumberField
          label={t('alerting.worseBy')}
          value={terms.worseByPercent}
          onValue={(worseByPercent) => setTerms({ ...terms, worseByPercent })}
        />
        <NumberField
          label={t('alerting.idleFor')}
          value={terms.idleMinutes}
          onValue={(idleMinutes) => setTerms({ ...terms, idleMinutes })}
        />
      </div>
    </FormDialog>
  )
}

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

export function AcknowledgeForm({
  alert,
  onClose,
  onSaved,
}: {
  alert: ActiveAlert
  onClose: () => void
  onSaved: () => void
}): JSX.Element {
  const [terms, setTerms] = useState({ comment: '', worseByPercent: 10, idleMinutes: 10 })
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

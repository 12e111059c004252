import type { JSX } from 'preact'
import type { Result } from '../../../api/result'
import { Button } from '../../../ui/button'
import { t } from '../../../ui/i18n'
import { confirmDelete, reportResult } from '../../../ui/saving'
import { Provisioned } from '../parts'
import { mayEditRouting } from './configedit'

type Props = {
  name: string
  provenance?: string | undefined
  isUsed?: boolean
  onEdit: () => void
  onDelete: () => Promise<Result<unknown>>
}

/** Edit and Delete buttons for a configuration entry, or its provenance if the user cannot edit it. */
export function EntryActions({ name, provenance, isUsed, onEdit, onDelete }: Props): JSX.Element {
  if (provenance || !mayEditRouting()) return <Provisioned by={provenance} />
  const drop = async (): Promise<void> => {
    if (await confirmDelete(name, t('alerting.deleteEffect'))) await reportResult(onDelete(), t('alerting.deleted'))
  }
  return (
    <span class="row tight">
      <Button small label={t('alerting.edit')} onClick={onEdit} />
      <Button small label={t('alerting.delete')} disabledReason={isUsed ? t('alerting.inUse') : undefined} onClick={() => void drop()} />
    </span>
  )
}

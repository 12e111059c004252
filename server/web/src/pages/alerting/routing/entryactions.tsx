import type { JSX } from 'preact'
import type { Result } from '../../../api/result'
import { Button } from '../../../ui/button'
import { t } from '../../../ui/i18n'
import { askToDelete, told } from '../../../ui/saving'
import { Provisioned } from '../parts'
import { mayRoute } from './configedit'

type Props = {
  name: string
  provenance?: string | undefined
  isUsed?: boolean
  onEdit: () => void
  onDelete: () => Promise<Result<unknown>>
}

/** Edit and Delete of a part of the routing, for those who may; else where it comes from. */
export function EntryActs({ name, provenance, isUsed, onEdit, onDelete }: Props): JSX.Element {
  if (provenance || !mayRoute()) return <Provisioned by={provenance} />
  const drop = async (): Promise<void> => {
    if (await askToDelete(name, t('alerting.deleteEffect'))) await told(onDelete(), t('alerting.deleted'))
  }
  return (
    <span class="row tight">
      <Button small label={t('alerting.edit')} onClick={onEdit} />
      <Button small label={t('alerting.delete')} disabledReason={isUsed ? t('alerting.inUse') : undefined} onClick={() => void drop()} />
    </span>
  )
}

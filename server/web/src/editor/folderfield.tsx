import type { JSX } from 'preact'
import { useFolders } from '../pages/alerting/forms/choices'
import { SelectField } from '../ui/field'
import { t } from '../ui/i18n'

export function FolderField(props: { value: string; onValue: (uid: string) => void }): JSX.Element {
  return <SelectField {...props} label={t('table.folder')} options={[{ value: '', text: t('browse.root') }, ...useFolders().choices]} />
}

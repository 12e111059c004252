import type { JSX } from 'preact'
import { t } from '../../ui/i18n'
import { FormDialog } from '../../ui/saving'
import { insertPanels } from '../actions'
import { useEditing } from '../editing'
import { useQuestion } from './fields'

export function QuestionDialog(): JSX.Element {
  const editing = useEditing()
  const { fields, panels } = useQuestion()
  return (
    <FormDialog
      title={t('edit.questionTitle')}
      submitLabel={t('edit.add')}
      save={panels}
      onSaved={(created) => insertPanels(editing, created)}
      onClose={editing.closeDialog}
    >
      {fields}
    </FormDialog>
  )
}

import type { JSX } from 'preact'
import { t } from '../../ui/i18n'
import { FormDialog } from '../../ui/saving'
import { insertPanels } from '../acts'
import { useEditing } from '../editing'
import { useQuestion } from './fields'

export function QuestionDialog(): JSX.Element {
  const editing = useEditing()
  const { fields, panels } = useQuestion()
  return (
    <FormDialog
      title={t('edit.questionTitle')}
      act={t('edit.add')}
      save={panels}
      onSaved={(made) => insertPanels(editing, made)}
      onClose={editing.closeDialog}
    >
      {fields}
    </FormDialog>
  )
}

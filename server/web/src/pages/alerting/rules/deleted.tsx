import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { listDeletedRules, purgeRule, restoreRule, type DeletedRule } from '../../../api/alertrules'
import { navigate } from '../../../app/router'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { SelectField, TextField } from '../../../ui/field'
import { t } from '../../../ui/i18n'
import { ruleUrl } from '../urls'
import { withEmptyOption, useFolders } from '../forms/choices'
import { RestoredReceiverField } from './versions'
import { confirmDelete, FormDialog, reportResult } from '../../../ui/saving'
import type { SubpageProps } from '../subpageprops'
import { actionsColumn, Timestamp, ListPlaceholder, Rows, useList } from '../parts'

/** Deleted rules that can still be restored. */
export function DeletedRules({ onReady }: SubpageProps): JSX.Element {
  const deletedRules = useList(listDeletedRules, 0, onReady)
  const [restored, setRestored] = useState<DeletedRule>()
  if (!deletedRules.value) return <ListPlaceholder list={deletedRules} />
  const purge = async (rule: DeletedRule): Promise<void> => {
    if (await confirmDelete(rule.title, t('alerting.purgeEffect')))
      await reportResult(purgeRule(rule.uid), t('alerting.deleted'), deletedRules.again)
  }
  return (
    <Card title={t('alerting.bin')} aside={<span class="soft caption">{t('alerting.binAbout')}</span>}>
      <Rows
        label={t('alerting.bin')}
        rows={deletedRules.value}
        none={t('alerting.binEmpty')}
        columns={[
          { id: 'title', title: t('alerting.rule'), cell: (rule) => <b class="strong alert-why">{rule.title}</b> },
          { id: 'place', title: t('alerting.group'), hide: 'phone', cell: (rule) => `${rule.folderTitle || '–'} › ${rule.group}` },
          {
            id: 'deleted',
            title: t('alerting.deleted'),
            hide: 'phone',
            cell: (rule) => (
              <>
                <Timestamp at={rule.deletedAt} /> <span class="soft">{rule.deletedBy}</span>
              </>
            ),
          },
          actionsColumn<DeletedRule>((rule) => (
            <>
              <Button small label={t('alerting.restore')} onClick={() => setRestored(rule)} />
              <Button small label={t('alerting.purge')} onClick={() => void purge(rule)} />
            </>
          )),
        ]}
      />
      {restored && <RestoreForm rule={restored} onClose={() => setRestored(undefined)} />}
    </Card>
  )
}

function RestoreForm({ rule, onClose }: { rule: DeletedRule; onClose: () => void }): JSX.Element {
  const [title, setTitle] = useState(rule.title)
  const [folder, setFolder] = useState('')
  const [group, setGroup] = useState(rule.group)
  const [receiver, setReceiver] = useState<string>()
  const { choices } = useFolders()
  return (
    <FormDialog
      narrow
      title={t('alerting.restoreTitle', rule.title)}
      submitLabel={t('alerting.restore')}
      save={() => restoreRule(rule.uid, { title: title.trim(), folderUid: folder, group: group.trim(), receiver })}
      onSaved={() => navigate(ruleUrl(rule.uid))}
      onClose={onClose}
    >
      <TextField required label={t('alerting.name')} value={title} onValue={setTitle} />
      <SelectField
        label={t('alerting.folder')}
        value={folder}
        onValue={setFolder}
        options={withEmptyOption(t('alerting.whereItWas'), choices)}
      />
      <TextField required label={t('alerting.group')} value={group} onValue={setGroup} />
      <RestoredReceiverField value={receiver} onValue={setReceiver} />
    </FormDialog>
  )
}

import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { listBin, purgeRule, restoreRule, type Binned } from '../../../api/alertrules'
import { navigate } from '../../../app/router'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { SelectField } from '../../../ui/field'
import { t } from '../../../ui/i18n'
import { ruleAddress } from '../addresses'
import { orElse, useFolders } from '../forms/choices'
import { askToDelete, FormDialog, told } from '../../../ui/saving'
import type { PartProps } from '../page'
import { actsColumn, Moment, NotYet, Rows, useList } from '../parts'

/** Deleted rules, while they can be brought back. */
export function Bin({ onReady }: PartProps): JSX.Element {
  const bin = useList(listBin, 0, onReady)
  const [restored, setRestored] = useState<Binned>()
  if (!bin.value) return <NotYet list={bin} />
  const purge = async (rule: Binned): Promise<void> => {
    if (await askToDelete(rule.title, t('alerting.purgeEffect'))) await told(purgeRule(rule.uid), t('alerting.deleted'), bin.again)
  }
  return (
    <Card title={t('alerting.bin')} aside={<span class="soft caption">{t('alerting.binAbout')}</span>}>
      <Rows
        label={t('alerting.bin')}
        rows={bin.value}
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
                <Moment at={rule.deletedAt} /> <span class="soft">{rule.deletedBy}</span>
              </>
            ),
          },
          actsColumn<Binned>((rule) => (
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

function RestoreForm({ rule, onClose }: { rule: Binned; onClose: () => void }): JSX.Element {
  const [folder, setFolder] = useState('')
  const { choices } = useFolders()
  return (
    <FormDialog
      narrow
      title={t('alerting.restoreTitle', rule.title)}
      act={t('alerting.restore')}
      save={() => restoreRule(rule.uid, folder)}
      onSaved={() => navigate(ruleAddress(rule.uid))}
      onClose={onClose}
    >
      <SelectField label={t('alerting.folder')} value={folder} onValue={setFolder} options={orElse(t('alerting.whereItWas'), choices)} />
    </FormDialog>
  )
}

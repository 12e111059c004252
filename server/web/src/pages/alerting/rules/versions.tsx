import { Fragment, type JSX } from 'preact'
import { useState } from 'preact/hooks'
import { restoreVersion, type Revision } from '../../../api/alertrules'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { Check, SelectField } from '../../../ui/field'
import { t } from '../../../ui/i18n'
import type { Data } from '../../../ui/usedata'
import { FormDialog } from '../../../ui/saving'
import { contactPointChoices, sourceOf, useFolders, useRouting, withEmptyOption } from '../forms/choices'
import { durationOf } from '../forms/durations'
import type { Choices, ValueProps } from '../forms/fields'
import { actionsColumn, RequestState, Timestamp, Rows } from '../parts'
import { fieldName } from './fieldnames'

type Props = { uid: string; versions: Data<Revision[] | undefined>; canEdit: boolean; onRestored: () => void }

function sideText(path: string, value: unknown, folders: Choices): string {
  if (path === 'intervalSeconds' && typeof value === 'number') return durationOf(value)
  if (typeof value !== 'string') return value === undefined || value === null ? '' : JSON.stringify(value)
  if (/datasource(Uid|_uid|\.uid)$/.test(path)) return sourceOf(value).name
  return (path === 'folderUID' && folders.find((one) => one.value === value)?.text.trim()) || value
}

export function Changes({ of, folders }: { of: Revision[]; folders: Choices }): JSX.Element {
  const changes = of.flatMap((one) => one.changes.map((change) => ({ ...change, refIds: one.rule?.data.map((step) => step.refId) ?? [] })))
  return (
    <dl class="alert-changes">
      {changes.map(({ path, before, after, refIds }, index) => (
        <Fragment key={index}>
          <dt class="soft" title={path}>
            {fieldName(path, refIds)}
          </dt>
          <dd class="mono">
            {sideText(path, before, folders) && <del>{sideText(path, before, folders)}</del>}{' '}
            {sideText(path, after, folders) && <ins>{sideText(path, after, folders)}</ins>}
          </dd>
        </Fragment>
      ))}
    </dl>
  )
}

/** Undefined keeps the rule's own choice, and an empty name selects the policies. */
export function RestoredReceiverField({ value, onValue }: ValueProps<string | undefined>): JSX.Element {
  const choices = withEmptyOption(t('alerting.byPolicies'), contactPointChoices(useRouting()))
  return (
    <SelectField
      label={t('alerting.contactPoint')}
      value={value === undefined ? '' : `=${value}`}
      onValue={(chosen) => onValue(chosen ? chosen.slice(1) : undefined)}
      options={withEmptyOption(
        t('alerting.asItWas'),
        choices.map((one) => ({ ...one, value: `=${one.value}` })),
      )}
    />
  )
}

type FormProps = { uid: string; version: number; onSaved: () => void; onClose: () => void }

function RestoreVersionForm({ uid, version, ...dialog }: FormProps): JSX.Element {
  const [withPlace, setWithPlace] = useState(true)
  const [receiver, setReceiver] = useState<string>()
  const save = () => restoreVersion(uid, { version, withPlace, receiver })
  return (
    <FormDialog narrow title={t('alerting.restoreVersion', version)} submitLabel={t('alerting.restore')} save={save} {...dialog}>
      <p>{t('alerting.restoreEffect')}</p>
      <Check label={t('alerting.restorePlace')} checked={withPlace} onChecked={setWithPlace} />
      <p class="help">{t('alerting.restoreKeeps')}</p>
      <RestoredReceiverField value={receiver} onValue={setReceiver} />
    </FormDialog>
  )
}

/** The version history of a rule. Restoring creates a new version, so it can be undone. */
export function Versions({ uid, versions, canEdit, onRestored }: Props): JSX.Element {
  const [restored, setRestored] = useState<number>()
  const folders = useFolders().choices
  return (
    <Card title={t('alerting.versions')}>
      <RequestState to={versions}>
        {(rows = []) => (
          <Rows
            label={t('alerting.versions')}
            rows={rows}
            none={t('alerting.noVersions')}
            columns={[
              { id: 'version', title: t('alerting.version'), cell: (one) => one.version },
              {
                id: 'saved',
                title: t('alerting.saved'),
                hide: 'phone',
                cell: (one) => (
                  <>
                    <Timestamp at={one.updatedAt} /> <span class="soft">{one.updatedBy}</span>
                  </>
                ),
              },
              {
                id: 'changes',
                title: t('alerting.changes'),
                cell: (one) => (one.changes.length > 0 ? <Changes of={[one]} folders={folders} /> : <span class="muted">–</span>),
              },
              actionsColumn<Revision>((one) =>
                one === rows[0] ? (
                  <span class="badge">{t('alerting.current')}</span>
                ) : (
                  canEdit && <Button small label={t('alerting.restore')} onClick={() => setRestored(one.version)} />
                ),
              ),
            ]}
          />
        )}
      </RequestState>
      {restored && <RestoreVersionForm uid={uid} version={restored} onSaved={onRestored} onClose={() => setRestored(undefined)} />}
    </Card>
  )
}

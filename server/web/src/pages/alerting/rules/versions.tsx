import { Fragment, type JSX } from 'preact'
import { restoreVersion, type Revision } from '../../../api/alertrules'
import { ask } from '../../../ui/ask'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { t } from '../../../ui/i18n'
import type { Data } from '../../../ui/usedata'
import { reportResult } from '../../../ui/saving'
import { actionsColumn, RequestState, Timestamp, Rows } from '../parts'
import { fieldName } from './fieldnames'

type Props = { uid: string; versions: Data<Revision[]>; canEdit: boolean; onRestored: () => void }

const sideText = (value: unknown): string =>
  typeof value === 'string' ? value : value === undefined || value === null ? '' : JSON.stringify(value)

export function Changes({ of }: { of: Revision[] }): JSX.Element {
  const changes = of.flatMap((one) => one.changes.map((change) => ({ ...change, refIds: one.rule?.data.map((step) => step.refId) ?? [] })))
  return (
    <dl class="alert-changes">
      {changes.map(({ path, before, after, refIds }, index) => (
        <Fragment key={index}>
          <dt class="soft" title={path}>
            {fieldName(path, refIds)}
          </dt>
          <dd class="mono">
            {sideText(before) && <del>{sideText(before)}</del>} {sideText(after) && <ins>{sideText(after)}</ins>}
          </dd>
        </Fragment>
      ))}
    </dl>
  )
}

/** The version history of a rule. Restoring creates a new version, so it can be undone. */
export function Versions({ uid, versions, canEdit, onRestored }: Props): JSX.Element {
  const restore = async (versionNumber: number): Promise<void> => {
    if (await ask({ title: t('alerting.restoreVersion', versionNumber), effect: t('alerting.restoreEffect'), act: t('alerting.restore') }))
      await reportResult(restoreVersion(uid, versionNumber), t('alerting.saved'), onRestored)
  }
  return (
    <Card title={t('alerting.versions')}>
      <RequestState to={versions}>
        {(rows) => (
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
                cell: (one) => (one.changes.length > 0 ? <Changes of={[one]} /> : <span class="muted">–</span>),
              },
              actionsColumn<Revision>((one) =>
                one === rows[0] ? (
                  <span class="badge">{t('alerting.current')}</span>
                ) : (
                  canEdit && <Button small label={t('alerting.restore')} onClick={() => void restore(one.version)} />
                ),
              ),
            ]}
          />
        )}
      </RequestState>
    </Card>
  )
}

import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { deleteToken, issueToken, tokensOf, type Token } from '../../api/people'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { TextField } from '../../ui/field'
import { sinceText } from '../../ui/format'
import { useRecord } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { FormDialog } from '../../ui/saving'
import { Table, type Column } from '../../ui/table'
import { useData } from '../../ui/usedata'
import { actionsColumn, AddButton, copyWithToast, NameCell, NameField, RowAction, timeColumn, type CloseProps } from './cells'
import { confirmAndDelete } from './deletion'

const DAY_SECONDS = 86_400

type Issued = { name: string; key: string }

export function Tokens({ accountId, onChanged }: { accountId: number; onChanged: () => void }): JSX.Element {
  const tokens = useData('tokens', (signal) => tokensOf(accountId, signal))
  const [issued, setIssued] = useState<Issued>()
  const changed = (): void => {
    tokens.again()
    onChanged()
  }
  const remove = ({ id, name, lastUsedAt }: Token): Promise<void> =>
    confirmAndDelete({
      name,
      effect: lastUsedAt ? t('admin.tokenUsed', sinceText(Date.parse(lastUsedAt), Date.now())) : t('admin.tokenUnused'),
      remove: () => deleteToken(accountId, id),
      onDone: () => {
        setIssued((shown) => (shown?.name === name ? undefined : shown))
        changed()
      },
    })
  const columns: Column<Token>[] = [
    {
      id: 'name',
      title: t('table.name'),
      cell: (one) => <NameCell name={one.name} badge={one.isRevoked ? t('admin.revoked') : one.hasExpired && t('admin.expired')} />,
    },
    timeColumn(t('admin.created'), (one) => one.created),
    timeColumn(t('admin.lastUsed'), (one) => one.lastUsedAt),
    timeColumn(t('admin.expires'), (one) => one.expiration),
    actionsColumn((one) => <RowAction label={t('browse.delete')} of={one.name} run={() => remove(one)} />),
  ]
  const show = (token: Issued): void => {
    setIssued(token)
    changed()
  }
  const adder = (
    <AddButton small label={t('admin.newToken')}>
      {(close) => <NewToken accountId={accountId} onIssued={show} onClose={close} />}
    </AddButton>
  )
  return (
    <Card title={t('admin.tokens')} aside={adder} class="records">
      {issued && <IssuedToken key={issued.key} secret={issued.key} onClose={() => setIssued(undefined)} />}
      <Loaded data={tokens}>
        {(rows) =>
          rows.length === 0 ? (
            <p class="card-body soft">{t('paged.none')}</p>
          ) : (
            <Table label={t('admin.tokens')} columns={columns} rows={rows} keyOf={(one) => String(one.id)} />
          )
        }
      </Loaded>
    </Card>
  )
}

function NewToken({ accountId, onIssued, onClose }: CloseProps & { accountId: number; onIssued: (token: Issued) => void }): JSX.Element {
  const [{ name, days }, bind] = useRecord({ name: '', days: '' })
  return (
    <FormDialog
      narrow
      title={t('admin.newToken')}
      submitLabel={t('admin.create')}
      save={() => issueToken(accountId, name, Math.round(Number(days) * DAY_SECONDS))}
      onSaved={({ key }) => onIssued({ name, key })}
      onClose={onClose}
    >
      <NameField {...bind('name')} />
      <TextField {...bind('days')} type="number" min={0.001} max={3600} step="any" label={t('admin.days')} help={t('admin.daysHelp')} />
    </FormDialog>
  )
}

/** Shown on the page, because a stray click would close a dialog and the token cannot be shown again. */
function IssuedToken({ secret, onClose }: CloseProps & { secret: string }): JSX.Element {
  const box = useRef<HTMLDivElement>(null)
  useEffect(() => box.current?.querySelector('input')?.focus(), [])
  return (
    <div ref={box} class="card-body record-form">
      <TextField
        label={t('admin.yourToken')}
        help={t('admin.tokenOnce')}
        readOnly
        value={secret}
        onValue={() => {}}
        onFocus={(event) => event.currentTarget.select()}
      />
      <div class="row">
        <Button kind="primary" label={t('admin.copy')} onClick={() => void copyWithToast(secret)} />
        <Button label={t('choice.done')} onClick={onClose} />
      </div>
    </div>
  )
}

import type { JSX } from 'preact'
import { invite, listInvitations, revokeInvitation, type Invitation } from '../../api/people'
import { errorSentence } from '../../ui/errors'
import { Check, TextField } from '../../ui/field'
import { useRecord } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { PagedList, usePages } from '../../ui/pagedlist'
import { FormDialog, showWarnings } from '../../ui/saving'
import type { Column } from '../../ui/table'
import { toast } from '../../ui/toast'
import type { SubpageParams } from '../area'
import { actionsColumn, AddButton, CopyLink, NameCell, RoleField, roleText, RowAction, timeColumn, type CloseProps } from './cells'
import { confirmAndDelete } from './deletion'

export function Invitations({ adding }: SubpageParams): JSX.Element {
  const pages = usePages(listInvitations)
  const revoke = ({ email, code }: Invitation): Promise<void> =>
    confirmAndDelete({ name: email, effect: t('admin.linkEnds'), remove: () => revokeInvitation(code), onDone: pages.again })
  const columns: Column<Invitation>[] = [
    { id: 'email', title: t('admin.email'), cell: (one) => <NameCell name={one.email} badge={one.emailSent && t('admin.mailed')} /> },
    { id: 'name', title: t('table.name'), hide: 'phone', cell: (one) => one.name },
    { id: 'role', title: t('admin.role'), hide: 'phone', cell: (one) => roleText(one.role) },
    { id: 'by', title: t('admin.invitedBy'), hide: 'narrow', cell: (one) => one.invitedByLogin },
    timeColumn(t('admin.created'), (one) => one.createdOn),
    actionsColumn((one) => (
      <>
        <CopyLink of={one.email} href={one.url} />
        <RowAction label={t('browse.delete')} of={one.email} run={() => revoke(one)} />
      </>
    )),
  ]
  const actions = (
    <AddButton label={t('admin.invite')} open={adding}>
      {(close) => <NewInvitation onResponse={pages.again} onClose={close} />}
    </AddButton>
  )
  const about = t('admin.invitationsAbout')
  return (
    <PagedList label={t('admin.invitations')} pages={pages} columns={columns} keyOf={(one) => one.code} actions={actions} about={about} />
  )
}

/** `onResponse` is also called after an error, because the invitation is created even if its e-mail could not be sent. */
function NewInvitation({ onResponse, onClose }: CloseProps & { onResponse: () => void }): JSX.Element {
  const sendsMail = document.querySelector<HTMLMetaElement>('meta[name=mail]')?.content === 'on'
  const [offer, bind] = useRecord({ loginOrEmail: '', name: '', role: 'Viewer', sendEmail: sendsMail })
  const invitee = offer.loginOrEmail.trim()
  const invited = offer.sendEmail ? t('admin.invitationSent', invitee) : t('admin.invited', invitee)
  const save = async (): ReturnType<typeof invite> => {
    const response = showWarnings(await invite({ ...offer, loginOrEmail: invitee }))
    onResponse()
    if (!response.ok && response.error.status === 502 && response.error.traceId) {
      // The list has the link now, and another click would replace it.
      toast(errorSentence(response.error), { state: 'warning' })
      onClose()
    }
    return response
  }
  return (
    <FormDialog
      narrow
      title={t('admin.inviteTitle')}
      submitLabel={t('admin.invite')}
      save={save}
      onClose={onClose}
      onSaved={({ userId, login }) => toast(userId ? t('admin.joined', login ?? invitee) : invited)}
    >
      <TextField {...bind('loginOrEmail')} label={t('admin.emailOrLogin')} required autocomplete="off" help={t('admin.inviteHelp')} />
      <TextField {...bind('name')} label={t('table.name')} autocomplete="off" />
      <RoleField {...bind('role')} />
      {sendsMail ? (
        <Check label={t('admin.sendMail')} checked={offer.sendEmail} onChecked={bind('sendEmail').onValue} />
      ) : (
        <p class="help">{t('admin.noMail')}</p>
      )}
    </FormDialog>
  )
}

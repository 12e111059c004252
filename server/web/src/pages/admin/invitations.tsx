import type { JSX } from 'preact'
import { invite, listInvitations, revokeInvitation, type Invitation } from '../../api/people'
import { Check, TextField } from '../../ui/field'
import { useRecord } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { PagedList, usePages } from '../../ui/pagedlist'
import { FormDialog } from '../../ui/saving'
import type { Column } from '../../ui/table'
import { toast } from '../../ui/toast'
import type { SpotProps } from '../area'
import { actsColumn, Adder, CopyLink, Named, RoleField, roleText, RowAct, timeColumn, type Closes } from './cells'
import { askAndDelete } from './deletion'

export function Invitations({ adding }: SpotProps): JSX.Element {
  const pages = usePages(listInvitations)
  const revoke = ({ email, code }: Invitation): Promise<void> =>
    askAndDelete({ name: email, effect: t('admin.linkEnds'), remove: () => revokeInvitation(code), onDone: pages.again })
  const columns: Column<Invitation>[] = [
    { id: 'email', title: t('admin.email'), cell: (one) => <Named name={one.email} badge={one.emailSent && t('admin.mailed')} /> },
    { id: 'name', title: t('table.name'), hide: 'phone', cell: (one) => one.name },
    { id: 'role', title: t('admin.role'), hide: 'phone', cell: (one) => roleText(one.role) },
    { id: 'by', title: t('admin.invitedBy'), hide: 'narrow', cell: (one) => one.invitedByLogin },
    timeColumn(t('admin.created'), (one) => one.createdOn),
    actsColumn((one) => (
      <>
        <CopyLink of={one.email} href={one.url} />
        <RowAct label={t('browse.delete')} of={one.email} run={() => revoke(one)} />
      </>
    )),
  ]
  const acts = (
    <Adder label={t('admin.invite')} open={adding}>
      {(close) => <NewInvitation onAnswer={pages.again} onClose={close} />}
    </Adder>
  )
  const about = t('admin.invitationsAbout')
  return <PagedList label={t('admin.invitations')} pages={pages} columns={columns} keyOf={(one) => one.code} acts={acts} about={about} />
}

/** `onAnswer` is also called after a refusal: an invitation stays when its mail could not be sent. */
function NewInvitation({ onAnswer, onClose }: Closes & { onAnswer: () => void }): JSX.Element {
  const sendsMail = document.querySelector<HTMLMetaElement>('meta[name=mail]')?.content === 'on'
  const [offer, bind] = useRecord({ loginOrEmail: '', name: '', role: 'Viewer', sendEmail: sendsMail })
  const who = offer.loginOrEmail.trim()
  const invited = offer.sendEmail ? t('admin.invitationSent', who) : t('admin.invited', who)
  return (
    <FormDialog
      narrow
      title={t('admin.inviteTitle')}
      act={t('admin.invite')}
      save={() => invite({ ...offer, loginOrEmail: who }).finally(onAnswer)}
      onClose={onClose}
      onSaved={({ userId }) => toast(userId ? t('admin.joined', who) : invited)}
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

import type { JSX } from 'preact'
import { saveSsoSettings, type SignInMethod } from '../../../api/signin'
import { navigate } from '../../../app/router'
import { TextField } from '../../../ui/field'
import { useRecord } from '../../../ui/formcard'
import { t } from '../../../ui/i18n'
import { FormDialog } from '../../../ui/saving'
import type { CloseProps } from '../cells'

/** Creates another generic OAuth provider, which stays disabled until its settings are complete. */
export function NewProvider({ methods, onClose }: CloseProps & { methods: SignInMethod[] }): JSX.Element {
  const [{ id, ...settings }, bind] = useRecord({ id: '', name: '', clientId: '' })
  const provider = `generic_oauth_${id}`
  const error = methods.some((one) => one.provider === provider) ? t('auth.providerExists', provider) : undefined
  return (
    <FormDialog
      narrow
      title={t('auth.addProvider')}
      submitLabel={t('admin.create')}
      onClose={onClose}
      save={() => saveSsoSettings(provider, { ...settings, enabled: false, scopes: 'openid profile email' })}
      onSaved={() => navigate(`admin/authentication/${provider}`)}
    >
      <TextField {...bind('name')} label={t('auth.buttonName')} required autocomplete="off" />
      <TextField
        {...bind('id')}
        label={t('auth.providerId')}
        help={t('auth.providerIdHelp')}
        error={error}
        required
        pattern="[a-z0-9]+"
        maxLength={20}
        autocomplete="off"
      />
      <TextField {...bind('clientId')} label={t('auth.clientId')} required autocomplete="off" />
    </FormDialog>
  )
}

import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { mapResult } from '../../../api/lists'
import { getSsoSettings, saveSsoSettings, type SignInMethod, type SsoSettings } from '../../../api/signin'
import { Card } from '../../../ui/card'
import { FormCard } from '../../../ui/formcard'
import { msg, t } from '../../../ui/i18n'
import { Loaded } from '../../../ui/loaded'
import { useData } from '../../../ui/usedata'
import { CopyLink } from '../cells'
import { LdapServers } from './ldapservers'
import { AdvancedSettings, SettingFields, type SettingLabels } from './settingfields'

const LABELS: SettingLabels = {
  name: msg('auth.buttonName'),
  issuerUrl: msg('auth.issuerUrl'),
  clientId: msg('auth.clientId'),
  clientSecret: msg('auth.clientSecret'),
  authUrl: msg('auth.authUrl'),
  tokenUrl: msg('auth.tokenUrl'),
  apiUrl: msg('auth.apiUrl'),
  scopes: msg('auth.scopes'),
  roleAttributePath: msg('auth.rolePath'),
  orgMapping: msg('auth.orgMapping'),
  groupsAttributePath: msg('auth.groupsPath'),
  allowedGroups: msg('auth.allowedGroups'),
  allowedDomains: msg('auth.allowedDomains'),
  allowedOrganizations: msg('auth.allowedOrganisations'),
  allowSignUp: msg('auth.signUp'),
  autoLogin: msg('auth.autoLogin'),
  roleAttributeStrict: msg('auth.strict'),
  skipOrgRoleSync: msg('auth.skipRoles'),
}
/** The sign-in buttons have no icons. */
const WITHOUT_EFFECT = ['icon']

type Props = { method: SignInMethod; onSaved: () => void }

export function MethodSettings(props: Props): JSX.Element {
  if (props.method.isEditable) return <EditableSettings {...props} />
  return (
    <Card title={t('auth.settings')}>
      <p class="card-body">{t('auth.fileOnly', props.method.provider)}</p>
    </Card>
  )
}

function EditableSettings(props: Props): JSX.Element {
  const stored = useData('settings', (signal) => getSsoSettings(props.method.provider, signal))
  return <Loaded data={stored}>{({ settings }) => <SettingsForm {...props} stored={settings} />}</Loaded>
}

function SettingsForm({ method: { provider, callbackUrl }, stored, onSaved }: Props & { stored: SsoSettings }): JSX.Element {
  const [draft, setDraft] = useState(stored)
  const fields = { value: draft, onValue: setDraft }
  const shared = { load: async () => mapResult(await getSsoSettings(provider), ({ settings }) => settings), onValue: setDraft }
  return (
    <FormCard title={t('auth.settings')} value={draft} shared={shared} save={() => saveSsoSettings(provider, draft)} onSaved={onSaved}>
      <SettingFields {...fields} labels={{ enabled: msg('auth.enabled') }} />
      {callbackUrl && <CallbackUrl url={callbackUrl} />}
      <SettingFields {...fields} labels={LABELS} />
      <AdvancedSettings {...fields} except={['enabled', 'config', ...WITHOUT_EFFECT, ...Object.keys(LABELS)]} />
      {provider === 'ldap' && <LdapServers value={draft['config']} onValue={(config) => setDraft({ ...draft, config })} />}
      <p class="help">{t('auth.saveEffect')}</p>
    </FormCard>
  )
}

const CallbackUrl = ({ url }: { url: string }): JSX.Element => (
  <div class="row">
    <div class="field grow">
      <span class="label">{t('auth.callback')}</span>
      <code>{url}</code>
      <span class="help">{t('auth.callbackHelp')}</span>
    </div>
    <CopyLink of={t('auth.callback')} href={url} />
  </div>
)

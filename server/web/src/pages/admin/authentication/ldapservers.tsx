// The LDAP setting `config`, which has the structure and keys of ldap.toml.
import type { JSX } from 'preact'
import { isRecord } from '../../../api/decode'
import type { SsoSettings } from '../../../api/signin'
import { SelectField, TextField } from '../../../ui/field'
import { msg, t } from '../../../ui/i18n'
import { NumberField, PickField, type ValueProps } from '../../alerting/forms/fields'
import { Repeated } from '../../alerting/forms/repeated'
import { roleOptions } from '../cells'
import { AdvancedSettings, SettingFields, type SettingLabels } from './settingfields'

const SERVER_LABELS: SettingLabels = {
  host: msg('auth.host'),
  port: msg('auth.port'),
  bind_dn: msg('auth.bindDn'),
  bind_password: msg('auth.bindPassword'),
  search_filter: msg('auth.searchFilter'),
  search_base_dns: msg('auth.searchBases'),
  use_ssl: msg('auth.useTls'),
}
const SERVER_DEFAULTS = {
  host: '',
  port: 389,
  bind_dn: '',
  bind_password: '',
  search_filter: '',
  search_base_dns: [],
  use_ssl: false,
  start_tls: false,
  ssl_skip_verify: false,
  root_ca_cert: '',
  root_ca_cert_value: [],
  client_cert_value: '',
  client_key_value: '',
  min_tls_version: '',
  timeout: 10,
  group_search_filter: '',
  group_search_base_dns: [],
  group_search_filter_user_attribute: '',
}
const ATTRIBUTE_LABELS: SettingLabels = {
  username: msg('admin.login'),
  email: msg('admin.email'),
  name: msg('auth.givenName'),
  surname: msg('auth.surname'),
  member_of: msg('auth.groups'),
}
const ATTRIBUTE_DEFAULTS = { username: '', email: '', name: '', surname: '', member_of: '' }
const NEW_SERVER: SsoSettings = {
  port: 636,
  use_ssl: true,
  search_filter: '(uid=%s)',
  attributes: { username: 'uid', email: 'mail', name: 'givenName', surname: 'sn', member_of: 'memberOf' },
}
const NEW_MAPPING: SsoSettings = { group_dn: '', org_id: 1, org_role: 'Viewer' }

const recordOf = (value: unknown): SsoSettings => (isRecord(value) ? value : {})
const recordsOf = (value: unknown): SsoSettings[] => (Array.isArray(value) ? value.map(recordOf) : [])

export function LdapServers({ value, onValue }: ValueProps<unknown>): JSX.Element {
  const config = recordOf(value)
  return (
    <Repeated
      boxed
      legend={t('auth.servers')}
      add={t('auth.addServer')}
      drop={t('auth.removeServer')}
      initial={NEW_SERVER}
      value={recordsOf(config['servers'])}
      onValue={(servers) => onValue({ ...config, servers })}
    >
      {(server, onServer) => <ServerFields value={server} onValue={onServer} />}
    </Repeated>
  )
}

function ServerFields({ value, onValue }: ValueProps<SsoSettings>): JSX.Element {
  const fields = { value, onValue, defaults: SERVER_DEFAULTS }
  return (
    <>
      <SettingFields {...fields} labels={SERVER_LABELS} />
      <AdvancedSettings {...fields} except={['group_mappings', ...Object.keys(SERVER_LABELS)]} />
      <h3>{t('auth.attributes')}</h3>
      <SettingFields
        labels={ATTRIBUTE_LABELS}
        defaults={ATTRIBUTE_DEFAULTS}
        value={recordOf(value['attributes'])}
        onValue={(attributes) => onValue({ ...value, attributes })}
      />
      <Repeated
        boxed
        legend={t('auth.mappings')}
        add={t('auth.addMapping')}
        drop={t('auth.removeMapping')}
        initial={NEW_MAPPING}
        value={recordsOf(value['group_mappings'])}
        onValue={(mappings) => onValue({ ...value, group_mappings: mappings })}
      >
        {(mapping, onMapping) => <MappingFields value={mapping} onValue={onMapping} />}
      </Repeated>
    </>
  )
}

function MappingFields({ value, onValue }: ValueProps<SsoSettings>): JSX.Element {
  const bind = (key: string): ValueProps<string> => ({
    value: String(value[key] ?? ''),
    onValue: (text) => onValue({ ...value, [key]: text }),
  })
  const notSet = { value: '', text: t('auth.notSet') }
  return (
    <>
      <TextField {...bind('group_dn')} label={t('auth.groupDn')} required autocomplete="off" spellcheck={false} />
      <div class="alert-fields">
        <NumberField label={t('auth.orgId')} value={Number(value['org_id'] ?? 1)} onValue={(id) => onValue({ ...value, org_id: id })} />
        <PickField {...bind('org_role')} label={t('admin.role')} options={[notSet, ...roleOptions()]} />
        <SelectField
          label={t('admin.serverAdmin')}
          options={[notSet, { value: 'true', text: t('admin.yes') }, { value: 'false', text: t('auth.no') }]}
          value={String(value['grafana_admin'] ?? '')}
          onValue={(choice) => onValue({ ...value, grafana_admin: choice ? choice === 'true' : undefined })}
        />
      </div>
    </>
  )
}

// Explains a user's access to a resource, starting from either the resource or the user.
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { mapResult, PAGE_SIZE } from '../../api/lists'
import { explainAccess, type Explanation, type Reason, type SecuredResource } from '../../api/permissions'
import { search } from '../../api/search'
import { url } from '../../app/router'
import type { Option } from '../../ui/choiceprops'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { SearchPicker, type Finder } from '../../ui/picker'
import { useData } from '../../ui/usedata'
import { optionText, roleText } from './cells'
import { findMembers } from './finders'
import { permissionOptions } from './grants'

/** The explanation is reloaded when `reloadKey` changes. */
type ReloadProps = { reloadKey?: unknown }

export function AccessTo({ resource, reloadKey }: ReloadProps & { resource: SecuredResource }): JSX.Element {
  const [person, setPerson] = useState<Option>()
  return (
    <div class="record-form">
      <SearchPicker label={t('why.person')} find={findMembers} value={person} onValue={setPerson} />
      <div aria-live="polite">
        {person && <AccessExplanation key={person.value} resource={resource} userId={Number(person.value)} reloadKey={reloadKey} />}
      </div>
    </div>
  )
}

const findContent: Finder = async (query, signal) =>
  mapResult(await search({ query, limit: PAGE_SIZE }, signal), (hits) =>
    hits.map((hit) => ({
      value: `${hit.type}/${hit.uid}`,
      text: hit.title,
      hint: hit.type === 'dash-folder' ? t('table.folder') : (hit.folderTitle ?? ''),
    })),
  )

export function AccessOf({ userId, reloadKey }: ReloadProps & { userId: number }): JSX.Element {
  const [selected, setSelected] = useState<Option>()
  const [type, uid] = selected?.value.split('/') ?? []
  return (
    <div class="record-form">
      <SearchPicker label={t('why.thing')} find={findContent} value={selected} onValue={setSelected} />
      <div aria-live="polite">
        {uid && (
          <AccessExplanation
            key={uid}
            resource={{ kind: type === 'dash-folder' ? 'folders' : 'dashboards', uid }}
            userId={userId}
            reloadKey={reloadKey}
          />
        )}
      </div>
    </div>
  )
}

function verdictOf({ login, permission }: Explanation): string {
  if (permission === 'Admin') return t('why.admin', login)
  if (permission === 'Edit') return t('why.edit', login)
  return permission ? t('why.view', login) : t('why.none', login)
}

function reasonText({ permission, role, team, isDefault }: Reason, ownRole: string): string {
  const level = optionText(permissionOptions('folders'), permission)
  if (team) return t('why.team', level, team)
  if (!role) return t('why.personal', level)
  if (role === 'Admin') return t('why.roleAdmin', level)
  if (role !== ownRole) return t('why.lowerRole', level, roleText(role), roleText(ownRole))
  return isDefault ? t('why.default', level, roleText(role)) : t('why.role', level, roleText(role))
}

function AccessExplanation({ resource, userId, reloadKey }: ReloadProps & { resource: SecuredResource; userId: number }): JSX.Element {
  const response = useData(JSON.stringify([resource, userId, reloadKey]), (signal) => explainAccess(resource, userId, signal))
  return (
    <Loaded data={response}>
      {(access) => (
        <div class="field">
          <b class="strong">{verdictOf(access)}</b>
          {access.isDisabled && <p>{t('why.disabled')}</p>}
          {access.reasons.length === 0 && <p>{t('why.noEntry', roleText(access.role))}</p>}
          {access.reasons.map((reason, index) => (
            <p key={index}>
              {reasonText(reason, access.role)}
              {reason.folderUid && (
                <>
                  {' '}
                  · <a href={url(`dashboards/f/${reason.folderUid}/-/permissions`)}>{t('why.folder', reason.folderTitle)}</a>
                </>
              )}
            </p>
          ))}
          {access.isServerAdmin && <p class="soft">{t('why.serverAdmin')}</p>}
          {access.mayQuery && <p class="soft">{t('why.queries')}</p>}
        </div>
      )}
    </Loaded>
  )
}

// "Why can she do that?", asked of the node from the side of the thing or of the person.
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { mapped, PAGE_SIZE } from '../../api/lists'
import { explainAccess, type Explanation, type Reason, type Secured } from '../../api/permissions'
import { search } from '../../api/search'
import { url } from '../../app/router'
import type { Option } from '../../ui/choice'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { SearchPicker, type Finder } from '../../ui/picker'
import { useData } from '../../ui/usedata'
import { optionText, roleText } from './cells'
import { findMembers } from './finders'
import { permissionOptions } from './grants'

/** `round`: the node is asked again when this changes. */
type Asks = { round?: unknown }

export function AccessTo({ secured, round }: Asks & { secured: Secured }): JSX.Element {
  const [person, setPerson] = useState<Option>()
  return (
    <div class="record-form">
      <SearchPicker label={t('why.person')} find={findMembers} value={person} onValue={setPerson} />
      <div aria-live="polite">{person && <Answer key={person.value} secured={secured} userId={Number(person.value)} round={round} />}</div>
    </div>
  )
}

const findContent: Finder = async (query, signal) =>
  mapped(await search({ query, limit: PAGE_SIZE }, signal), (hits) =>
    hits.map((hit) => ({
      value: `${hit.type}/${hit.uid}`,
      text: hit.title,
      hint: hit.type === 'dash-folder' ? t('table.folder') : (hit.folderTitle ?? ''),
    })),
  )

export function AccessOf({ userId, round }: Asks & { userId: number }): JSX.Element {
  const [thing, setThing] = useState<Option>()
  const [type, uid] = thing?.value.split('/') ?? []
  return (
    <div class="record-form">
      <SearchPicker label={t('why.thing')} find={findContent} value={thing} onValue={setThing} />
      <div aria-live="polite">
        {uid && (
          <Answer key={uid} secured={{ kind: type === 'dash-folder' ? 'folders' : 'dashboards', uid }} userId={userId} round={round} />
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

function Answer({ secured, userId, round }: Asks & { secured: Secured; userId: number }): JSX.Element {
  const answer = useData(JSON.stringify([secured, userId, round]), (signal) => explainAccess(secured, userId, signal))
  return (
    <Loaded data={answer}>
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
                  · <a href={url(`dashboards/f/${reason.folderUid}/-/permissions`)}>{t('why.folder', reason.folderTitle ?? '')}</a>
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

// Server-side searches for pickers.
import { mapResult, PAGE_SIZE, type PageLoader } from '../../api/lists'
import { listAccounts, listOrganisations, listTeams, listUsers, lookUpMembers } from '../../api/people'
import type { Result } from '../../api/result'
import { search, type Hit } from '../../api/search'
import type { Option } from '../../ui/choiceprops'
import { t } from '../../ui/i18n'
import type { Finder } from '../../ui/picker'
import { validationFailure } from '../../ui/saving'

const finderOf =
  <Row>(lister: PageLoader<Row>, optionOf: (row: Row) => Option): Finder =>
  async (query, signal) =>
    mapResult(await lister({ query, page: 1 }, signal), ({ rows }) => rows.map(optionOf))
const byName = ({ id, name }: { id: number; name: string }): Option => ({ value: String(id), text: name })

export const findMembers = finderOf(lookUpMembers, ({ userId, login, name }) => ({ value: String(userId), text: login, hint: name }))
export const findUsers = finderOf(listUsers, ({ login, name }) => ({ value: login, text: login, hint: name }))
export const findTeams = finderOf(listTeams, byName)
export const findAccounts = finderOf(listAccounts, byName)
export const findOrganisations = finderOf(listOrganisations, byName)

/** `none` is the first option while the search text is empty. */
export const contentFinder =
  (type: Hit['type'], none?: Option): Finder =>
  async (query, signal) =>
    mapResult(await search({ type, query, limit: PAGE_SIZE }, signal), (hits) => [
      ...(none && !query ? [none] : []),
      ...hits.map((hit) => ({ value: hit.uid, text: hit.title, hint: hit.folderTitle ?? '' })),
    ])

export const nothingSelected = (label: string): Result<never> => validationFailure(t('admin.notChosen', label))

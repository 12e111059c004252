// A client that openapi-client-axios generates from the node's OpenAPI document.
import assert from 'node:assert/strict'
import { OpenAPIClientAxios } from 'openapi-client-axios'

const client = await new OpenAPIClientAxios({
  definition: `${process.env.SERVER}/api/openapi.json`,
  axiosConfigDefaults: { baseURL: process.env.SERVER, auth: { username: 'admin', password: process.env.PASSWORD } },
}).init()

async function call(operation, key, body) {
  const { status, data } = await client[operation](key, body, { validateStatus: null })
  assert.ok(status < 300, `${operation}: ${JSON.stringify(data)}`)
  return data
}
const shown = async (operation, key) => JSON.stringify(await call(operation, key))

async function live(all, by, body, names = {}) {
  const one = `${all}${by}`
  const { create = `post${all}`, change = `put${one}`, list = `get${all}`, remove = `delete${one}` } = names
  const made = await call(create, null, body('Before'))
  const key = by.endsWith('Uid') ? 'one' : (made.id ?? made.teamId ?? made.orgId)
  assert.match(await shown(`get${one}`, key), /Before/)
  await call(change, change === create ? null : key, body('After'))
  assert.match(await shown(list), /After/)
  await call(remove, key)
  assert.doesNotMatch(await shown(list), /After/)
}

const same = { uid: 'one', version: 1 }
await live('Users', 'ById', (name) => ({ name, login: 'ada', password: process.env.PASSWORD }), {
  create: 'postAdminUsers',
  remove: 'deleteAdminUsersById',
})
await live('Orgs', 'ByOrgId', (name) => ({ name }))
await live('Teams', 'ById', (name) => ({ name }), { list: 'getTeamsSearch' })
await live('Serviceaccounts', 'ById', (name) => ({ name }), { change: 'patchServiceaccountsById', list: 'getServiceaccountsSearch' })
await live('Folders', 'ByUid', (title) => ({ ...same, title }))
await live('Dashboards', 'UidByUid', (title) => ({ dashboard: { ...same, title } }), {
  create: 'postDashboardsDb',
  change: 'postDashboardsDb',
  list: 'getSearch',
})
await live('Datasources', 'UidByUid', (name) => ({ ...same, name, type: 'testdata', access: 'proxy' }))
await live('Annotations', 'ByAnnotationId', (text) => ({ text, time: 1000 }))
await live('LibraryElements', 'ByUid', (name) => ({ ...same, name, kind: 1, model: { type: 'text' } }), {
  change: 'patchLibraryElementsByUid',
})
await live('Playlists', 'ByUid', (name) => ({ ...same, name, interval: '1m', items: [{ type: 'dashboard_by_tag', value: 'wall' }] }))

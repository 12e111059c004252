// What users see of their own account and of other organisations, on a real node whose mail server is down. The tests build on each other.
import assert from 'node:assert/strict'
import { after, before, describe, it } from 'node:test'
import { freePort, startNode } from '../node.mjs'
import { launch, open, picture } from '../support.mjs'

let browser, node, admin, ina

async function api(method, path, data, orgId = 1) {
  const response = await admin.context.request.fetch(`${node.url}/api/${path}`, {
    method,
    data,
    headers: { 'X-Grafana-Org-Id': `${orgId}` },
  })
  assert.ok(response.ok(), `${path}: ${await response.text()}`)
  return response.json()
}
const click = (within, name) => within.getByRole('button', { name, exact: true }).click()
const seen = (page, text) => page.locator('body :is(main, .toasts)').getByText(text).first().waitFor()
async function shows(page, path, text, name) {
  await page.goto(node.url + path)
  await seen(page, text)
  await picture(page, `accounts-${name}`)
}

before(async () => {
  const mail = { MD_SMTP_ENABLED: 'true', MD_SMTP_HOST: `127.0.0.1:${await freePort()}`, MD_SMTP_FROM_ADDRESS: 'metrics@example.org' }
  node = await startNode({ subPath: '/md', settings: mail })
  browser = await launch()
  admin = await open({ browser, mock: node }, '/')
  await api('POST', 'admin/users', { login: 'inka', email: 'inka@example.org', password: 'inka' })
  await api('POST', 'orgs', { name: 'Beta' })
  ina = await open({ browser, mock: node }, '/profile', { user: 'inka' })
})
after(async () => {
  await browser?.close()
  await node?.stop()
})

describe('accounts', () => {
  it('show a chosen address as unconfirmed until an administrator saves it', async () => {
    await ina.page.getByLabel('E-mail').fill('new@example.org')
    await click(ina.page, 'Edit profile')
    await seen(ina.page, 'Not confirmed: new@example.org.')
    await shows(ina.page, '/profile?confirm=wrong', 'This link is outdated', 'profile')
    await shows(admin.page, '/admin/users/edit/2', 'Saving this profile confirms it', 'user')
    await click(admin.page, 'Edit profile')
    await admin.page.getByText('Not confirmed').waitFor({ state: 'detached' })
  })

  it('explain a link to another organisation, and having none', async () => {
    await shows(ina.page, '/d/any?orgId=2', 'that you are not a member of', 'foreign')
    await click(ina.page, 'Go to home page')
    await seen(ina.page, 'No dashboards yet')
    await api('DELETE', 'orgs/1/users/2')
    await shows(ina.page, '/', 'not a member of any organisation', 'none')
  })

  it('close the dialog of an invitation that was stored but not mailed, and let an existing account join', async () => {
    await admin.page.goto(`${node.url}/org/users/invite`)
    await admin.page.locator('dialog[open] input').first().fill('two@example.org')
    await click(admin.page.locator('dialog[open]'), 'Invite')
    await seen(admin.page, 'created but not sent')
    assert.equal(await admin.page.locator('dialog[open]').count(), 0)
    const [{ code }] = await api('GET', 'org/invites')
    await api('POST', 'admin/users', { email: 'two@example.org', password: 'a good one', orgId: 2 })
    await shows(ina.page, `/invite/${code}`, 'already has an account', 'join')
    await click(ina.page, 'Join the organisation')
    await seen(ina.page, 'Invitation accepted.')
  })

  it('keep a new token on the page while the old one is deleted', async () => {
    const { page } = admin
    const { id } = await api('POST', 'serviceaccounts', { name: 'robot', role: 'Viewer' })
    await api('POST', `serviceaccounts/${id}/tokens`, { name: 'old' })
    await page.goto(`${node.url}/org/serviceaccounts/${id}`)
    await click(page, 'New token')
    await page.locator('dialog[open]').getByLabel('Name').fill('new')
    await click(page.locator('dialog[open]'), 'Create')
    await click(page, 'Delete: old')
    await click(page.locator('dialog[open]'), 'Delete')
    await page.getByRole('button', { name: 'Delete: old' }).waitFor({ state: 'detached' })
    assert.ok(await page.getByLabel('Your new token').isVisible())
  })

  it('download from the organisation of the tab', async () => {
    const { page } = admin
    await api('POST', 'folders', { uid: 'same', title: 'Same' })
    await page.goto(`${node.url}/dashboards/f/same/same/permissions`)
    await page.locator('.card', { hasText: 'Who can see this?' }).getByRole('button').click()
    await api('POST', 'user/using/2')
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByText('Download all as CSV').click()])
    assert.match(download.url(), /targetOrgId=1$/)
    assert.equal(await download.failure(), null)
  })
})

// The notification log and silences, against a mock node. alertrules.test.mjs uses a real node.
import assert from 'node:assert/strict'
import { after, before, beforeEach, describe, it } from 'node:test'
import { axe, open, picture, ready, stage, timeLimit } from '../support.mjs'

let set
before(async () => {
  set = await stage()
})
beforeEach(() => set.mock.reset())
after(() => set.stop())

async function alerting(path, options) {
  const opened = await open(set, `/alerting/${path}`, options)
  await ready(opened.page, 'alerting')
  return opened
}
const row = (page, table, text) => page.getByRole('table', { name: table, exact: true }).getByRole('row').filter({ hasText: text })
const detail = (page) => page.getByRole('complementary')

describe('notifications', () => {
  it('that were not delivered are reported above the rules and on their tab', async () => {
    const { page, context } = await alerting('list')
    await page.getByText('0 overdue, 2 failed.').waitFor()
    await page.getByRole('link', { name: /^Notifications ?2$/ }).waitFor()
    await page.getByRole('link', { name: 'Show problems' }).click()
    await row(page, 'Notifications', 'Queue depth').waitFor()
    assert.equal(await row(page, 'Notifications', 'High duration').count(), 0)
    await context.close()
  })

  it('show integration, node, attempts and result, and are counted beyond the first page', async () => {
    Object.assign(set.mock.state.alerting.older[0], { state: 'queued', problem: 'overdue' })
    const { page, context } = await alerting('deliveries')
    assert.match(await row(page, 'Notifications', 'Replication lag').textContent(), /Firingops-mailEmailnode-b2Possibly repeated19.s$/)
    assert.match(await row(page, 'Notifications', 'Queue depth').textContent(), /ops-chatWebhooknode-c3Failed404, channel gone$/)
    await page.getByRole('button', { name: 'Problems 3' }).waitFor()
    await page.getByRole('button', { name: 'Pending 1' }).waitFor()
    await context.close()
  })

  it('are counted by whether they were sent once, and each figure filters the log', async () => {
    const { page, context } = await alerting('deliveries')
    await page.getByText('Of 93, 7 went out repeatedly.').waitFor()
    const listed = page.waitForRequest(/api\/alerting\/notifications\?.*state=repeated/)
    await page.getByRole('link', { name: 'Repeated 7' }).click()
    assert.equal(new URL((await listed).url()).searchParams.get('from'), '1000')
    await context.close()
  })

  it('that failed can be retried or dismissed, and are then no longer counted', async () => {
    const { page, context } = await alerting('deliveries?message=K4')
    await detail(page).getByRole('button', { name: 'Dismiss' }).click()
    await page.getByRole('button', { name: 'Problems 1' }).waitFor()
    await detail(page).getByRole('button', { name: 'Retry' }).click()
    await row(page, 'Notifications', 'Queue depth').getByText('Pending').waitFor()
    await context.close()
  })

  it('show why they were created, which node sent them, and what the other nodes did', async () => {
    const { page, context } = await alerting('deliveries')
    await page.getByRole('link', { name: 'Replication lag' }).click()
    await detail(page).getByText('node-b sent it again with the same key').waitFor()
    assert.match(
      await detail(page).getByRole('listitem').filter({ hasText: '4XkR2m' }).textContent(),
      /node-bDelivered within 0\.5.s: 250 queued/,
    )
    await picture(page, 'alerting-why')
    await context.close()
  })

  it('explain why a receiver was not notified', async () => {
    const { page, context } = await alerting('deliveries')
    assert.match(await row(page, 'Suppressed notifications', 'mail-relay').textContent(), /Silenced until the relay is replaced/)
    await context.close()
  })

  it('load older entries on request, and keep them', async () => {
    const { page, context } = await alerting('deliveries')
    await page.getByRole('button', { name: 'Older notifications' }).click()
    await row(page, 'Notifications', 'Certificate age').waitFor()
    set.mock.state.alerting.messages.unshift({ ...set.mock.state.alerting.messages[0], nkey: 'K0', title: 'Node gone' })
    await row(page, 'Notifications', 'Node gone').waitFor({ timeout: timeLimit(8000) })
    assert.equal(await row(page, 'Notifications', 'Certificate age').count(), 1)
    assert.equal(await page.getByRole('button', { name: 'Older notifications' }).count(), 0)
    await context.close()
  })

  it('are searched beyond the loaded page', async () => {
    const { page, context } = await alerting('deliveries')
    await page.getByLabel('Search notifications').fill('Certificate')
    await row(page, 'Notifications', 'Certificate age').waitFor()
    assert.equal(await row(page, 'Notifications', 'Batch late').count(), 0)
    await context.close()
  })

  it('with an unknown delivery status can be resolved only by an editor', async () => {
    const viewer = await alerting('deliveries?message=K5', { user: 'viewer' })
    await detail(viewer.page).getByText('may have been delivered').waitFor()
    assert.equal(await viewer.page.getByRole('button', { name: 'Mark as delivered' }).count(), 0)
    await viewer.context.close()
    const { page, context } = await alerting('deliveries?message=K5')
    await page.getByRole('button', { name: 'Mark as delivered' }).click()
    await row(page, 'Notifications', 'Batch late').getByText('Sent').waitFor()
    await context.close()
  })
})

describe('silences', () => {
  it('are prefilled from a notification link, and show which alerts they match', async () => {
    const { page, context } = await alerting('silence/new?orgId=1&alertmanager=grafana&matcher=alertname%3DReplication%20lag')
    const dialog = page.getByRole('dialog')
    await dialog.getByText('Silences 1 alert that is firing now.').waitFor()
    await dialog.getByRole('button', { name: 'Silence', exact: true }).click()
    await dialog.getByText('A comment is required').waitFor()
    await dialog.getByLabel('Comment').fill('The standby is rebuilt')
    assert.deepEqual(await axe(page), [])
    await page.keyboard.press('Enter')
    await row(page, 'Silences', 'alertname="Replication lag"').getByText('Active').waitFor()
    assert.equal(new URL(page.url()).pathname, '/alerting/silences')
    const [created] = set.mock.state.alerting.silences
    assert.deepEqual(created.matchers, [{ name: 'alertname', value: 'Replication lag', isRegex: false, isEqual: true }])
    assert.equal(Math.round(created.left / 60_000), 120)
    assert.equal(created.createdBy, 'admin')
    await context.close()
  })

  it('keep the input if they would match everything or the server rejects them', async () => {
    const { page, context } = await alerting('silences')
    await page.getByRole('link', { name: 'New silence' }).click()
    const dialog = page.getByRole('dialog')
    await dialog.getByLabel('Label', { exact: true }).fill('team')
    await dialog.getByLabel('Operator', { exact: true }).selectOption('=~')
    await dialog.getByLabel('Value', { exact: true }).fill('.*')
    await dialog.getByLabel('Comment').fill('x')
    await page.keyboard.press('Enter')
    await dialog.getByText('These matchers match every alert.').waitFor()
    await dialog.getByLabel('Value', { exact: true }).fill('(')
    await dialog.getByRole('button', { name: 'Silence', exact: true }).click()
    await dialog.getByText('expected a regular expression').waitFor()
    assert.equal(await dialog.getByLabel('Value', { exact: true }).first().inputValue(), '(')
    await context.close()
  })

  it('can be edited, and expired after confirmation', async () => {
    const { page, context } = await alerting('silences')
    const relay = row(page, 'Silences', 'mail-relay')
    await relay.getByRole('button', { name: 'Edit' }).click()
    await page.getByLabel('Comment').fill('The relay is replaced on Monday')
    await page.getByRole('button', { name: 'Save' }).click()
    await relay.getByText('on Monday').waitFor()
    assert.equal(set.mock.state.alerting.silences.length, 2)
    await relay.getByRole('button', { name: 'Expire' }).click()
    await page.getByText('resume at the next group interval').waitFor()
    await page.getByRole('dialog').getByRole('button', { name: 'Expire', exact: true }).click()
    await relay.getByText('Expired').waitFor()
    await context.close()
  })

  it('are read-only for a viewer', async () => {
    const { page, context } = await alerting('silences', { user: 'viewer' })
    assert.equal(await page.getByRole('button', { name: 'Expire' }).count(), 0)
    assert.equal(await page.getByRole('link', { name: 'New silence' }).count(), 0)
    await context.close()
  })
})

// The Kubernetes client: watches each kind in each discovered version with an informer.
import assert from 'node:assert/strict'
import { ApisApi, KubeConfig, KubernetesObjectApi, makeInformer } from '@kubernetes/client-node'

const config = new KubeConfig()
config.loadFromClusterAndUser(
  { name: 'node', server: process.env.SERVER, skipTLSVerify: true },
  { name: 'admin', username: 'admin', password: process.env.PASSWORD },
)
const client = KubernetesObjectApi.makeApiClient(config)

async function live(apiVersion) {
  const singular = apiVersion.split('.')[0]
  const kind = singular[0].toUpperCase() + singular.slice(1)
  const list = () => client.list(apiVersion, kind, 'default')
  const informer = makeInformer(config, `/apis/${apiVersion}/namespaces/default/${singular}s`, list)
  await informer.start()
  const told = []
  for (const verb of ['add', 'update']) informer.on(verb, (one) => told.push(`${verb} ${one.spec.title}`))
  const deleted = new Promise((resolve) => informer.on('delete', resolve))

  const rest = kind === 'Playlist' ? { interval: '1m', items: [{ type: 'dashboard_by_tag', value: 'wall' }] } : {}
  const named = { apiVersion, kind, metadata: { name: 'one', namespace: 'default' } }
  const made = await client.create({ ...named, spec: { title: 'Made', ...rest } })
  assert.deepEqual(await client.read(named), made)
  await client.replace({ ...made, spec: { title: 'Replaced', ...rest } })
  await assert.rejects(client.replace(made), { code: 409 })
  await client.patch({ ...named, spec: { title: 'Patched' } })
  assert.ok((await list()).items.some((one) => one.spec.title === 'Patched'))
  await client.delete(named)
  await assert.rejects(client.read(named), { code: 404 })
  await deleted
  assert.deepEqual(told, ['add Made', 'update Replaced', 'update Patched'])
  await informer.stop()
}

const { groups } = await config.makeApiClient(ApisApi).getAPIVersions()
const watchable = groups.filter(({ name }) => !name.includes('.alerting.')) // try_kubectl.py has the others
assert.deepEqual([groups.length, watchable.length], [5, 3])
for (const { groupVersion } of watchable.flatMap((group) => group.versions)) await live(groupVersion)

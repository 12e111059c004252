// The servers that the first queries go to: real ones where Debian has them, and one stand-in for the others.
import { execFile, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { promisify } from 'node:util'
import { watchProgram } from '../evidence.mjs'
import { startPrometheus } from '../prometheus.mjs'

const run = promisify(execFile)
const PYTHON = '/usr/bin/python3'

const ordersOf = (timeType) => `
  CREATE TABLE orders (id integer, region varchar(20), amount decimal(10, 2), created_at ${timeType});
  INSERT INTO orders VALUES (1, 'north', 1234.56, now() - INTERVAL '9' MINUTE), (2, 'south', 987.65, now() - INTERVAL '7' MINUTE),
    (3, 'north', 30.5, now() - INTERVAL '5' MINUTE), (4, 'north', 30.5, now() - INTERVAL '3' MINUTE)`

async function startDatabases(stops) {
  const folder = join(tmpdir(), `mdash-orders-${randomUUID()}`)
  const databases = (command) => run(PYTHON, ['-B', join(import.meta.dirname, '../../support/databases.py'), command, folder])
  stops.push(() => databases('stop'))
  const { stdout } = await databases('start')
  const [postgres, mysql] = ['POSTGRES', 'MYSQL'].map((name) => new URL(new RegExp(`MD_TEST_${name}='(.*)'`).exec(stdout)[1]))
  await run('psql', ['-Xq', postgres.href, '-c', ordersOf('timestamptz')])
  const shop = `CREATE DATABASE shop; USE shop; ${ordersOf('timestamp')}`
  await run('mariadb', ['--no-defaults', '-h', mysql.hostname, '-P', mysql.port, '-u', 'root', '-e', shop])
  return {
    'grafana-postgresql-datasource': { url: postgres.host, user: 'postgres', database: 'postgres', jsonData: { sslmode: 'disable' } },
    mysql: { url: mysql.host, user: 'root', database: 'shop' },
  }
}

async function startSeriesServers(stops) {
  const child = spawn(PYTHON, ['-B', join(import.meta.dirname, 'servers.py')])
  const exited = once(child, 'exit')
  watchProgram('InfluxDB and Graphite', child)
  stops.push(() => child.stdin.end() && exited)
  const { value: line } = await createInterface(child.stdout)[Symbol.asyncIterator]().next()
  const { influx, account, graphite } = JSON.parse(line)
  return {
    influxdb: { url: influx, database: 'shop', user: account[0], secureJsonData: { password: account[1] } },
    graphite: { url: graphite },
  }
}

async function startOwnPrometheus(stops) {
  const { url, remove } = await startPrometheus()
  stops.push(remove)
  return { prometheus: { url } }
}

/** Responds to every request with `standIn.response`: a body, or its `status` and `body`. */
async function startStandIn(standIn, stops) {
  const server = createServer(async (request, response) => {
    await text(request)
    const { status = 200, body } = standIn.response?.body === undefined ? { body: standIn.response ?? '' } : standIn.response
    response.writeHead(status).end(typeof body === 'string' ? body : JSON.stringify(body))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  stops.push(() => server.close())
  const { port } = server.address()
  standIn.url = `http://127.0.0.1:${port}`
  return {
    elasticsearch: { database: 'shop' },
    'grafana-opensearch-datasource': { database: 'shop' },
    'grafana-clickhouse-datasource': { jsonData: { host: '127.0.0.1', port, protocol: 'http' } },
    cloudwatch: {
      jsonData: { endpoint: standIn.url, defaultRegion: 'eu-west-1', authType: 'keys' },
      secureJsonData: { accessKey: 'a', secretKey: 'b' },
    },
  }
}

/** Returns the settings of a data source by its type. Adds to `stops` what ends the servers, also if one fails to start. */
export async function startServers(standIn, stops) {
  const starts = [startDatabases(stops), startSeriesServers(stops), startOwnPrometheus(stops), startStandIn(standIn, stops)]
  await Promise.allSettled(starts)
  const settings = Object.assign({}, ...(await Promise.all(starts)))
  return (type) => ({ url: standIn.url, ...settings[type] })
}

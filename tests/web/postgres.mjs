// A PostgreSQL server that a test can crash.
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const databases = (...words) =>
  execFileSync('/usr/bin/python3', ['-B', join(import.meta.dirname, '../support/databases.py'), ...words], { encoding: 'utf8' })

export function startPostgres() {
  const folder = join(tmpdir(), `mdash-postgres-${randomUUID()}`)
  const [, url] = /MD_TEST_POSTGRES='(.*)'/.exec(databases('start', folder, '--only', 'postgres'))
  return {
    url,
    crash: () => process.kill(Number(readFileSync(join(folder, 'postgres/pid'), 'utf8')), 'SIGQUIT'),
    resume: () => databases('resume', folder),
    stop: () => databases('stop', folder),
  }
}

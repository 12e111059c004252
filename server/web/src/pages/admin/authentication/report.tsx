import { Fragment, type ComponentChildren, type JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import type { SignInReport } from '../../../api/signin'
import { announce } from '../../../ui/announce'
import { Banner } from '../../../ui/banner'
import { t } from '../../../ui/i18n'
import { Table } from '../../../ui/table'
import { roleText } from '../cells'

const membershipText = (role: string): string => (role ? roleText(role) : t('auth.notMember'))

/** What a sign-in would do, and why. */
export function Report({ report }: { report: SignInReport }): JSX.Element {
  const verdict = report.refusal ? t('auth.wouldFail') : t('auth.wouldSucceed')
  useEffect(() => announce(verdict), [report])
  return (
    <>
      <Banner state={report.refusal ? 'down' : 'ok'} word={verdict}>
        {report.refusal || (report.userId ? t('auth.wouldUpdate') : t('auth.wouldCreate'))}
      </Banner>
      <UserFacts report={report} />
      <Section
        title={t('auth.roles')}
        headings={[t('datasources.organization'), t('auth.currentRole'), t('auth.newRole')]}
        rows={report.roles.map((one) => [one.orgName, membershipText(one.currentRole), membershipText(one.role)])}
      />
      <Section
        title={t('admin.teams')}
        headings={[t('datasources.organization'), t('admin.team'), t('auth.newRole')]}
        rows={report.teams.map((one) => [one.orgName, one.name, one.group ? t('auth.memberBy', one.group) : t('auth.notMember')])}
      />
      <Section
        title={t('auth.steps')}
        headings={[t('auth.setting'), t('auth.result')]}
        rows={report.steps.map((one) => [<code class="nowrap">{one.setting}</code>, one.result])}
      />
      {report.sources.map(({ name, content }) => (
        <div key={name} class="auth-section">
          <h3>{name}</h3>
          <pre class="mono auth-scroll" tabIndex={0}>
            {JSON.stringify(content, null, 2)}
          </pre>
        </div>
      ))}
    </>
  )
}

function UserFacts({ report }: { report: SignInReport }): JSX.Element {
  const facts: [string, ComponentChildren][] = [
    [t('auth.subject'), report.subject],
    [t('admin.login'), report.login],
    [t('table.name'), report.name],
    [t('admin.email'), report.email],
    [t('admin.serverAdmin'), report.isServerAdmin && t('admin.yes')],
    [
      t('auth.groups'),
      report.groups.length > 0 && (
        <div class="auth-scroll" tabIndex={0}>
          {report.groups.join('\n')}
        </div>
      ),
    ],
  ]
  return (
    <dl class="record-facts">
      {facts.map(
        ([label, value]) =>
          value && (
            <Fragment key={label}>
              <dt>{label}</dt>
              <dd>{value}</dd>
            </Fragment>
          ),
      )}
    </dl>
  )
}

function Section({ title, headings, rows }: { title: string; headings: string[]; rows: ComponentChildren[][] }): JSX.Element | null {
  if (rows.length === 0) return null
  const columns = headings.map((heading, column) => ({ id: heading, title: heading, cell: (row: number) => rows[row]?.[column] }))
  return (
    <div class="auth-section">
      <h3>{title}</h3>
      <Table label={title} columns={columns} rows={[...rows.keys()]} keyOf={String} />
    </div>
  )
}

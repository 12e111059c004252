import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { deleteSsoSettings, getSignInOverview, type SignInMethod } from '../../../api/signin'
import { ask } from '../../../ui/ask'
import { Button } from '../../../ui/button'
import { t } from '../../../ui/i18n'
import { Loaded } from '../../../ui/loaded'
import { reportResult } from '../../../ui/saving'
import { Blank } from '../../../ui/states'
import { useData } from '../../../ui/usedata'
import type { SubpageParams } from '../../area'
import { EntryHeader } from '../cells'
import { Connectivity } from './connectivity'
import { MethodSettings } from './settingsform'
import { SignInTestCard } from './signintest'
import { MethodProblem, MethodStatus, sourceText } from './status'
import './authentication.css'

export function MethodPage({ params: { provider = '' } }: SubpageParams): JSX.Element {
  const overview = useData('overview', getSignInOverview)
  return (
    <Loaded data={overview}>
      {({ methods }) => {
        const method = methods.find((one) => one.provider === provider)
        return method ? (
          <MethodDetails method={method} onChanged={overview.again} />
        ) : (
          <Blank state="unknown" title={t('notFound.title')}>
            {t('auth.unknown', provider)}
          </Blank>
        )
      }}
    </Loaded>
  )
}

function MethodDetails({ method, onChanged }: { method: SignInMethod; onChanged: () => void }): JSX.Element {
  // Test results describe the settings that they ran with, so a change discards them.
  const [saves, setSaves] = useState(0)
  const [reverts, setReverts] = useState(0)
  const onSaved = (): void => {
    setSaves(saves + 1)
    onChanged()
  }
  const revert = async (): Promise<void> => {
    if (!(await ask({ title: t('auth.revertTitle', method.name), effect: t('auth.revertEffect'), act: t('auth.revert'), danger: true })))
      return
    await reportResult(deleteSsoSettings(method.provider), t('auth.reverted'), () => {
      setReverts(reverts + 1)
      onChanged()
    })
  }
  return (
    <div class="stack auth-method">
      <EntryHeader name={method.name} badge={sourceText(method)}>
        <MethodStatus method={method} />
        {method.isStored && <Button label={t('auth.revert')} onClick={() => void revert()} />}
      </EntryHeader>
      <MethodProblem method={method} />
      <div class="record-columns" key={reverts}>
        <MethodSettings method={method} onSaved={onSaved} />
        <div class="stack" key={saves}>
          <SignInTestCard provider={method.provider} />
          {method.isEnabled && !method.problem && method.provider !== 'proxy' && <Connectivity provider={method.provider} />}
        </div>
      </div>
    </div>
  )
}

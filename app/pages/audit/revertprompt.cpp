#include "pages/audit/revertprompt.h"

#include "api/administration.h"
#include "models/auditmessages.h"
#include "models/offthread.h"
#include "widgets/banner.h"
#include "widgets/icons.h"
#include "widgets/page.h"

#include <QAction>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

RevertPrompt::RevertPrompt(ClusterClient &client, Jobs &jobs, QWidget &page)
    : QObject(&page), m_client(client), m_jobs(jobs),
      m_action(changesCluster(page.addAction(icon(u"undo-2"_s), tr("Revert…"), this, &RevertPrompt::prompt))), m_banner(new Banner(&page))
{
    m_action->setEnabled(false);
    connect(m_banner, &Banner::actionTriggered, this, &RevertPrompt::onResponse);
    connect(m_banner, &Banner::cancelled, this, [this] { m_stage = Stage::Idle; });
}

void RevertPrompt::showFor(const AuditEvent *event)
{
    const qint64 id = event ? event->id : 0;
    if (std::exchange(m_eventId, id) != id && m_stage != Stage::Working) {
        m_stage = Stage::Idle;
        m_banner->clear();
    }
    m_revertPlan = event ? revertPlanOf(*event) : std::nullopt;
    m_object = event ? auditObjectName(*event) : QString();
    m_action->setEnabled(m_revertPlan && m_stage != Stage::Working);
}

void RevertPrompt::prompt()
{
    if (!m_revertPlan)
        return;
    m_stage = Stage::Confirming;
    m_banner->confirm(tr("Revert this change to %1?").arg(m_object), m_revertPlan->impact, tr("Revert"));
    if (auto *button = m_banner->findChild<QPushButton *>())
        button->setFocus();
}

void RevertPrompt::onResponse()
{
    if (m_stage != Stage::Confirming || !m_revertPlan)
        return m_banner->clear();
    m_stage = Stage::Working;
    m_action->setEnabled(false);
    const QString title = tr("Revert a change to %1").arg(m_object);
    m_banner->showMessage(State::Info, {}, title + u'…');
    m_client.fetch<OrganisationHit>(
        {.path = u"/api/org"_s}, this, [this, title, revertPlan = *m_revertPlan](const Result<OrganisationHit> &own) {
            if (!own)
                return end(tl::unexpected(own.error()));
            if (revertPlan.orgId != 0 && revertPlan.orgId != own->id) // the same uid can be a different object in another organisation
                return end(
                    fail(ErrorCode::Conflict,
                         tr("It belongs to the organisation with the ID %1. Switch to that organisation first.").arg(revertPlan.orgId)));
            if (revertPlan.inTrash.isEmpty())
                return compareAndSubmit(revertPlan, title);
            m_stage = Stage::Idle;
            m_action->setEnabled(m_revertPlan.has_value());
            m_banner->clear();
            Q_EMIT pageRequested(u"dashboards"_s, revertPlan.inTrash);
        });
}

void RevertPrompt::compareAndSubmit(const RevertPlan &revertPlan, const QString &title)
{
    const auto give = [this, title](const Result<WriteRequest> &request) {
        if (!request)
            return end(tl::unexpected(request.error()));
        runBatch(m_client, m_jobs, this, title, {*request}, [this](const BatchResults &results) { end(results.front()); });
    };
    m_client.send({.path = revertPlan.statePath}, this, [this, give, requestFor = revertPlan.requestFor](const Result<ApiResponse> &state) {
        if (!state && state.error().code == ErrorCode::NotFound)
            return end(fail(ErrorCode::NotFound, tr("It has been deleted since.")));
        offThread(this, [state, requestFor] { return state.and_then(requestFor); }, give);
    });
}

void RevertPrompt::end(const Result<void> &result)
{
    m_stage = Stage::Idle;
    m_action->setEnabled(m_revertPlan.has_value());
    if (result)
        m_banner->showMessage(State::Ok, tr("Reverted."), {}, tr("Close"));
    else
        m_banner->showMessage(State::Warning, tr("Not reverted."), result.error().detail, tr("Close"));
    Q_EMIT ended();
}

} // namespace mdash::console

#include "moc_revertprompt.cpp"

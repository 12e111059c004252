#include "pages/audit/revertquestion.h"

#include "api/administration.h"
#include "models/auditsentences.h"
#include "models/offthread.h"
#include "widgets/banner.h"
#include "widgets/icons.h"
#include "widgets/page.h"

#include <QAction>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

RevertQuestion::RevertQuestion(ClusterClient &client, Jobs &jobs, QWidget &page)
    : QObject(&page), m_client(client), m_jobs(jobs),
      m_action(changesCluster(page.addAction(icon(u"undo-2"_s), tr("Revert…"), this, &RevertQuestion::ask))), m_banner(new Banner(&page))
{
    m_action->setEnabled(false);
    connect(m_banner, &Banner::acted, this, &RevertQuestion::onAnswer);
    connect(m_banner, &Banner::cancelled, this, [this] { m_stage = Stage::Idle; });
}

void RevertQuestion::offerFor(const AuditEvent *event)
{
    const qint64 id = event ? event->id : 0;
    if (std::exchange(m_eventId, id) != id && m_stage != Stage::Working) {
        m_stage = Stage::Idle;
        m_banner->clear();
    }
    m_reversal = event ? reversalOf(*event) : std::nullopt;
    m_object = event ? auditObjectName(*event) : QString();
    m_action->setEnabled(m_reversal && m_stage != Stage::Working);
}

void RevertQuestion::ask()
{
    if (!m_reversal)
        return;
    m_stage = Stage::Asking;
    m_banner->ask(tr("Revert this change to %1?").arg(m_object), m_reversal->impact, tr("Revert"));
    if (auto *button = m_banner->findChild<QPushButton *>())
        button->setFocus();
}

void RevertQuestion::onAnswer()
{
    if (m_stage != Stage::Asking || !m_reversal)
        return m_banner->clear();
    m_stage = Stage::Working;
    m_action->setEnabled(false);
    const QString title = tr("Revert a change to %1").arg(m_object);
    m_banner->say(State::Info, {}, title + u'…');
    m_client.ask<OrganisationHit>({.path = u"/api/org"_s}, this, [this, title, reversal = *m_reversal](const Result<OrganisationHit> &own) {
        if (!own)
            return end(tl::unexpected(own.error()));
        if (reversal.orgId != 0 && reversal.orgId != own->id) // the same uid may be another thing there
            return end(fail(ErrorCode::Conflict,
                            tr("It belongs to the organisation with the ID %1. Switch to that organisation first.").arg(reversal.orgId)));
        if (reversal.inBin.isEmpty())
            return compareAndOrder(reversal, title);
        m_stage = Stage::Idle;
        m_action->setEnabled(m_reversal.has_value());
        m_banner->clear();
        Q_EMIT pageWanted(u"dashboards"_s, reversal.inBin);
    });
}

void RevertQuestion::compareAndOrder(const Reversal &reversal, const QString &title)
{
    const auto give = [this, title](const Result<Order> &order) {
        if (!order)
            return end(tl::unexpected(order.error()));
        runOrders(m_client, m_jobs, this, title, {*order}, [this](const OrderResults &results) { end(results.front()); });
    };
    m_client.send({.path = reversal.statePath}, this, [this, give, orderFor = reversal.orderFor](const Result<ApiAnswer> &state) {
        if (!state && state.error().code == ErrorCode::NotFound)
            return end(fail(ErrorCode::NotFound, tr("It has been deleted since.")));
        offThread(
            this, [state, orderFor] { return state.and_then(orderFor); }, give);
    });
}

void RevertQuestion::end(const Result<void> &result)
{
    m_stage = Stage::Idle;
    m_action->setEnabled(m_reversal.has_value());
    if (result)
        m_banner->say(State::Ok, tr("Reverted."), {}, tr("Close"));
    else
        m_banner->say(State::Warning, tr("Not reverted."), result.error().detail, tr("Close"));
    Q_EMIT ended();
}

} // namespace mdash::console

#include "moc_revertquestion.cpp"

#include "pages/overview/clustersummary.h"

#include "api/access.h"
#include "api/alerting/alertrules.h"
#include "api/alerting/deliverystatus.h"
#include "models/alertingrows.h"
#include "models/licencetexts.h"
#include "models/texts.h"
#include "pages/overview/linkbutton.h"
#include "widgets/statelabel.h"

#include <QGridLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

using SummaryValue = ClusterSummary::Value;

SummaryValue licenceSummary(const LicenceReport &licence)
{
    const LicenceSummary result = summariseLicence(licence);
    return {result.state, result.word, result.left};
}

SummaryValue rulesSummary(const RuleListPage &rules)
{
    const auto count = [&rules](const QString &state) { return rules.totals.contains(state) ? rules.totals.at(state) : 0; };
    const qint64 firing = count(u"firing"_s), pending = count(u"pending"_s), failing = count(u"error"_s) + count(u"nodata"_s);
    if (rules.total == 0)
        return {State::None, ClusterSummary::tr("No rules")};
    QStringList parts;
    if (firing > 0)
        parts.append(ClusterSummary::tr("%L1 firing").arg(firing));
    if (failing > 0)
        parts.append(ClusterSummary::tr("%L1 failing").arg(failing));
    const qint64 late = count(u"late"_s);
    if (late > 0)
        parts.append(ClusterSummary::tr("%L1 late").arg(late));
    if (pending > 0)
        parts.append(ClusterSummary::tr("%L1 pending").arg(pending));
    const qint64 unknown = count(u"unknown"_s);
    if (unknown > 0)
        parts.append(ClusterSummary::tr("%L1 not evaluated yet").arg(unknown));
    parts.append(ClusterSummary::tr("%L1 normal").arg(count(u"normal"_s)));
    const State quiet = unknown > 0 ? State::Unknown : State::Ok;
    const State state = firing > 0 ? State::Firing : failing + late > 0 ? State::Warning : pending > 0 ? State::Degraded : quiet;
    return {state, parts.first(), parts.sliced(1).join(u", "_s)};
}

SummaryValue deliverySummary(const DeliveryStatus &status)
{
    const qint64 onTime = status.pending - status.overdue;
    const QString pending = onTime > 0 ? ClusterSummary::tr("%L1 pending").arg(onTime) : QString();
    if (status.problems() > 0)
        return {status.failed > 0 ? State::Down : State::Warning, deliveryProblemsText(status.failed, status.overdue), pending};
    if (status.shadowMode)
        return {State::Warning, ClusterSummary::tr("Shadow mode")};
    return onTime > 0 ? SummaryValue{State::Info, pending} : SummaryValue{State::Ok, ClusterSummary::tr("All delivered")};
}

SummaryValue sessionsSummary(const SessionPage &sessions)
{
    return {State::None, numberText(static_cast<double>(sessions.totalCount))};
}

SummaryValue failureSummary(const Error &error)
{
    return {State::Unknown, error.code == ErrorCode::Forbidden ? ClusterSummary::tr("No permission") : ClusterSummary::tr("Unknown")};
}

} // namespace

ClusterSummary::ClusterSummary(ClusterClient &client, QWidget *parent)
    : Card({}, parent), m_client(client), m_layout(new QGridLayout), m_database(addLine(tr("Database"), u"database"_s)),
      m_alerts(addLine(tr("Alert rules"), u"alerting/rules"_s)), m_notifications(addLine(tr("Notifications"), u"alerting/ha"_s)),
      m_sessions(addLine(tr("Sessions"), u"sessions"_s)), m_licence(addLine(tr("Licence"), u"licence"_s))
{
    m_layout->setAlignment(Qt::AlignVCenter);
    m_layout->setVerticalSpacing(2);
    m_layout->setHorizontalSpacing(16);
    m_layout->setColumnStretch(1, 1);
    body().setContentsMargins(10, 8, 12, 8);
    body().addLayout(m_layout);
}

ClusterSummary::Line ClusterSummary::addLine(const QString &title, const QString &pageId)
{
    auto *link = new LinkButton(title, this);
    connect(link, &LinkButton::clicked, this, [this, pageId] { Q_EMIT pageRequested(pageId); });
    const Line line{new StateLabel(this), hintLabel({}, this)};
    line.rest->setWordWrap(false);
    auto *values = new QHBoxLayout;
    values->setSpacing(6);
    values->addWidget(line.value);
    values->addWidget(line.rest, 1);
    const int row = m_layout->count() / 2;
    m_layout->addWidget(link, row, 0);
    m_layout->addLayout(values, row, 1);
    return line;
}

template<typename Type, typename Describe>
void ClusterSummary::fetch(const QString &path, Line line, Describe describe)
{
    m_client.fetch<Type>({.path = path}, this, [this, line, describe](const Result<Type> &response) {
        const Value value = response ? describe(*response) : failureSummary(response.error());
        line.value->showMessage(value.state, value.text);
        line.value->setToolTip(response ? QString() : plainTip(response.error().detail));
        line.rest->setText(value.rest);
        Q_EMIT responseReceived();
    });
}

void ClusterSummary::refresh()
{
    fetch<LicenceReport>(u"/api/licensing/token"_s, m_licence, licenceSummary);
    fetch<RuleListPage>(u"/api/alerting/rules?limit=0"_s, m_alerts, rulesSummary);
    fetch<SessionPage>(u"/api/admin/sessions?perpage=1"_s, m_sessions, sessionsSummary);
}

void ClusterSummary::refreshNotifications(const Result<ProblemList> &checks)
{
    fetch<DeliveryStatus>(u"/api/alerting/delivery-status?brief=true"_s, m_notifications, [this, checks](const DeliveryStatus &status) {
        m_undelivered = status.problems();
        Value own = deliverySummary(status);
        if (!checks)
            return Value{own.state == State::Ok ? State::Unknown : own.state, own.text, tr("in this organisation")};
        qint64 total = 0;
        for (const UndeliveredNotifications &each : checks->undelivered)
            total += each.count;
        if (total <= m_undelivered)
            return own;
        m_undelivered = total;
        return Value{State::Warning, tr("%L1 undelivered").arg(total),
                     checks->undelivered.size() == 1 ? checks->undelivered.front().orgName.left(30) : tr("in several organisations")};
    });
}

void ClusterSummary::showDatabase(const Cell &database)
{
    m_database.value->showMessage(database.state, database.text);
    m_database.value->setToolTip(plainTip(database.tip));
}

bool ClusterSummary::hasResponses() const
{
    return std::ranges::none_of(std::array{m_licence, m_alerts, m_sessions, m_notifications},
                                [](const Line &line) { return line.value->text().isEmpty(); });
}

} // namespace mdash::console

#include "moc_clustersummary.cpp"

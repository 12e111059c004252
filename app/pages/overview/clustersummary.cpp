#include "pages/overview/clustersummary.h"

#include "api/access.h"
#include "api/alertrules.h"
#include "models/licencetexts.h"
#include "models/texts.h"
#include "widgets/statelabel.h"

#include <QDateTime>
#include <QGridLayout>
#include <QToolButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

using SummaryLine = std::pair<State, QString>;

SummaryLine licenceSummary(const LicenceReport &licence)
{
    const LicenceVerdict verdict = verdictOn(licence, QDateTime::currentMSecsSinceEpoch());
    return {verdict.state, QString(verdict.word + u' ' + verdict.left).trimmed()};
}

SummaryLine rulesSummary(const RuleListPage &rules)
{
    const auto count = [&rules](const QString &state) { return rules.totals.contains(state) ? rules.totals.at(state) : 0; };
    const qint64 firing = count(u"firing"_s), pending = count(u"pending"_s), failing = count(u"error"_s) + count(u"nodata"_s);
    if (rules.total == 0)
        return {State::Info, ClusterSummary::tr("No rules")};
    const State state = firing > 0 ? State::Down : pending + failing > 0 ? State::Warning : State::Ok;
    return {
        state,
        ClusterSummary::tr("%1 firing, %2 pending, %3 failing, %4 normal").arg(firing).arg(pending).arg(failing).arg(count(u"normal"_s))};
}

SummaryLine sessionsSummary(const SessionPage &sessions)
{
    return {State::None, numberText(static_cast<double>(sessions.totalCount))};
}

} // namespace

ClusterSummary::ClusterSummary(ClusterClient &client, QWidget *parent)
    : QWidget(parent), m_client(client), m_layout(new QGridLayout(this)), m_licence(addLine(tr("Licence"), u"licence"_s)),
      m_alerts(addLine(tr("Rules"), u"alerting/rules"_s)), m_sessions(addLine(tr("Sessions"), u"sessions"_s))
{
    m_layout->setContentsMargins({});
    m_layout->setAlignment(Qt::AlignVCenter);
}

StateLabel *ClusterSummary::addLine(const QString &title, const QString &pageId)
{
    auto *button = new QToolButton(this);
    button->setText(title);
    button->setSizePolicy(QSizePolicy::Minimum, QSizePolicy::Fixed);
    connect(button, &QToolButton::clicked, this, [this, pageId] { Q_EMIT pageWanted(pageId); });
    auto *line = new StateLabel(this);
    const int row = m_layout->count() / 2;
    m_layout->addWidget(button, row, 0);
    m_layout->addWidget(line, row, 1);
    return line;
}

template<typename Type, typename Say>
void ClusterSummary::ask(const QString &path, StateLabel *line, Say say)
{
    m_client.ask<Type>({.path = path}, this, [this, line, say](const Result<Type> &answer) {
        const auto [state, words] = answer ? say(*answer) : SummaryLine(State::Unknown, tr("Not known"));
        line->say(state, words);
        line->setToolTip(answer ? QString() : plainTip(answer.error().detail));
        Q_EMIT answered();
    });
}

void ClusterSummary::refresh()
{
    ask<LicenceReport>(u"/api/licensing/token"_s, m_licence, licenceSummary);
    ask<RuleListPage>(u"/api/alerting/rules?limit=0"_s, m_alerts, rulesSummary);
    ask<SessionPage>(u"/api/admin/sessions?perpage=1"_s, m_sessions, sessionsSummary);
}

bool ClusterSummary::hasAnswers() const
{
    return std::ranges::none_of(std::array{m_licence, m_alerts, m_sessions}, [](const StateLabel *line) { return line->text().isEmpty(); });
}

} // namespace mdash::console

#include "moc_clustersummary.cpp"

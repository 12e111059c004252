#include "pages/dashboards/deletionbar.h"

#include "api/administration.h"
#include "models/dashboardrows.h"
#include "models/dashboardtext.h"
#include "widgets/banner.h"

#include <QHBoxLayout>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

DeletionBar::DeletionBar(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_banner(new Banner(this)), m_close(new QPushButton(tr("Cancel"), this))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_banner, 1);
    layout->addWidget(m_close);
    connect(m_banner, &Banner::acted, this, [this] { m_doomed.empty() ? undo() : run(); });
    connect(m_close, &QPushButton::clicked, this, [this] {
        ++m_question;
        hide();
    });
    hide();
}

void DeletionBar::ask(const std::vector<ContentHit> &dashboards)
{
    ++m_question;
    m_doomed = dashboards;
    m_uses.clear();
    m_banner->say(State::Info, {}, tr("Looking what depends on %1").arg(titlesText(m_doomed)));
    m_close->setText(tr("Cancel"));
    show();
    m_close->setFocus();
    askForUses(0);
}

void DeletionBar::askForUses(std::size_t next)
{
    if (next >= m_doomed.size())
        return sayImpact({});
    m_client.ask<DependantsReport>({.path = dashboardPath(m_doomed[next].uid) + "/usage"_L1}, this,
                                   [this, next, question = m_question](const Result<DependantsReport> &report) {
                                       if (question != m_question)
                                           return;
                                       if (!report)
                                           return sayImpact(tr("More may depend on it: %1").arg(report.error().detail));
                                       for (const Dependants &each : report->uses)
                                           m_uses[each.kind] += each.count;
                                       askForUses(next + 1);
                                   });
}

void DeletionBar::sayImpact(const QString &caveat)
{
    const QHash<QString, QString> kinds{{u"rules"_s, tr("Alert rules that link to it: %1.")},
                                        {u"publicLinks"_s, tr("Public links that end: %1.")},
                                        {u"homes"_s, tr("Home pages that it is: %1.")},
                                        {u"playlists"_s, tr("Playlists that show it: %1.")}};
    QStringList sentences{tr("Its versions and permissions go with it.")};
    for (const auto &[kind, count] : m_uses) {
        if (count > 0)
            sentences.append(kinds.value(kind, tr("Other things that depend on it: %1.")).arg(count));
    }
    sentences.append(caveat.isEmpty() && sentences.size() == 1 ? tr("Nothing else depends on it.") : caveat);
    m_banner->say(State::Warning, tr("Delete %1?").arg(titlesText(m_doomed)), sentences.join(u' '), tr("Delete"));
}

/// Each is read before it is deleted, so that it can come back.
void DeletionBar::run()
{
    hide();
    const auto undoing = std::make_shared<std::vector<Order>>();
    std::vector<Order> orders;
    const QString title = tr("Delete %1").arg(titlesText(m_doomed));
    for (const ContentHit &each : std::exchange(m_doomed, {})) {
        const auto keep = [read = std::make_shared<std::string>(), undoing, each](bool isDeleted, const ApiAnswer &answer) -> Result<void> {
            if (!isDeleted)
                return fileTextOf(answer.body.toStdString()).map([&read](const std::string &text) { *read = text; });
            const DashboardToSave save{{*read}, each.folderUid, false, {}};
            undoing->push_back({each.title, ApiCall::order("POST", u"/api/dashboards/db"_s, jsonOf(save))});
            return {};
        };
        orders.push_back({each.title, {.path = storedDashboardPath(each.uid)}, std::bind_front(keep, false)});
        orders.push_back({each.title, ApiCall::order("DELETE", dashboardPath(each.uid)), std::bind_front(keep, true), true});
    }
    runOrders(m_client, m_jobs, this, title, orders, [this, undoing](const OrderResults &) {
        Q_EMIT done();
        if (undoing->empty())
            return;
        ++m_question;
        m_doomed.clear();
        m_undoing = *undoing;
        m_banner->say(State::Info, {}, tr("Deleted: %1. Undo brings the newest version back, without its history.").arg(m_undoing.size()),
                      tr("Undo"));
        m_close->setText(tr("Close"));
        show();
    });
}

void DeletionBar::undo()
{
    hide();
    runOrders(m_client, m_jobs, this, tr("Bring deleted dashboards back"), std::exchange(m_undoing, {}),
              [this](const OrderResults &) { Q_EMIT done(); });
}

} // namespace mdash::console

#include "moc_deletionbar.cpp"

#include "pages/dashboards/deletionbar.h"

#include "models/dashboardfolders.h"
#include "models/dashboardrows.h"
#include "models/dependants.h"
#include "pages/dashboards/trashitems.h"
#include "widgets/banner.h"

#include <QHBoxLayout>
#include <QKeyEvent>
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
    connect(m_banner, &Banner::actionTriggered, this, [this] {
        hide();
        if (const auto action = std::exchange(m_action, {}))
            action();
    });
    connect(m_banner, &Banner::cancelled, m_close, &QPushButton::click);
    connect(m_close, &QPushButton::clicked, this, [this] {
        m_requests.restart();
        hide();
    });
    hide();
}

void DeletionBar::keyPressEvent(QKeyEvent *event)
{
    event->matches(QKeySequence::Cancel) ? m_close->click() : QWidget::keyPressEvent(event);
}

void DeletionBar::prompt(const std::vector<ContentHit> &toDelete, const std::vector<ContentHit> &hits)
{
    m_requests.restart();
    m_toDelete = toDelete;
    m_hits = hits;
    m_contents.clear();
    m_uses.clear();
    m_warning.clear();
    m_banner->showMessage(State::Info, {}, tr("Checking what depends on %1…").arg(titlesText(m_toDelete)));
    m_close->setText(tr("Cancel"));
    show();
    m_close->setFocus();
    fetchContent(0);
}

void DeletionBar::fetchContent(std::size_t next)
{
    if (next >= m_toDelete.size())
        return showImpact();
    if (!isFolderHit(m_toDelete[next]))
        return fetchUses(next);
    m_client.fetch<FolderContent>(
        {.path = contentPath(m_toDelete[next]) + "/counts"_L1}, m_requests.context(), [this, next](const Result<FolderContent> &content) {
            if (!content)
                return m_banner->showMessage(
                    State::Down, {},
                    tr("Nothing was deleted, because the contents of the folder could not be counted: %1").arg(content.error().detail));
            m_contents[m_toDelete[next].uid] = *content;
            fetchUses(next);
        });
}

void DeletionBar::fetchUses(std::size_t next)
{
    m_client.fetch<DependantsReport>({.path = contentPath(m_toDelete[next]) + "/usage"_L1}, m_requests.context(),
                                     [this, next](const Result<DependantsReport> &report) {
                                         if (!report)
                                             m_warning = tr("Its dependencies could not be checked: %1").arg(report.error().detail);
                                         for (const Dependants &each : report ? report->uses : std::vector<Dependants>())
                                             mergeDependants(m_uses, each);
                                         fetchContent(next + 1);
                                     });
}

void DeletionBar::showImpact()
{
    if (const QString blocking = blockingDependantsText(m_uses); !blocking.isEmpty()) {
        m_close->setText(tr("Close"));
        return m_banner->showMessage(State::Down, tr("You cannot delete %1.").arg(titlesText(m_toDelete)), blocking);
    }
    const std::tuple<qint64 FolderContent::*, QString, QString> parts[] = {
        {&FolderContent::alertRules, u"folderRules"_s, tr("Alert rules that are also deleted: %1.")},
        {&FolderContent::dashboards, u"dashboards"_s, tr("Dashboards that are also deleted: %1.")},
        {&FolderContent::folders, u"folders"_s, tr("Folders that are also deleted: %1.")},
        {&FolderContent::libraryPanels, u"libraryPanels"_s, tr("Library panels that are also deleted: %1.")}};
    QStringList messages;
    std::vector<Dependants> others = m_uses;
    for (const auto &[part, kind, message] : parts) {
        Dependants inside;
        for (const auto &[uid, content] : m_contents)
            inside.count += content.*part;
        if (const auto named = std::ranges::find(others, kind, &Dependants::kind); named != others.end()) {
            inside = *named;
            others.erase(named);
        }
        if (inside.count > 0)
            messages.append(message.arg(dependantNames(inside).join(u", "_s)));
    }
    if (const auto firing = std::ranges::find(others, u"firingRules"_s, &Dependants::kind); firing != others.end()) {
        messages.append(tr("These rules are firing, so their alerts will be resolved: %1.").arg(dependantNames(*firing).join(u", "_s)));
        others.erase(firing);
    }
    if (!others.empty())
        messages.append(tr("Other objects still use what you are deleting:"));
    const QString uses = (dependantsText(others) + u'\n' + m_warning).trimmed();
    messages.append(uses.isEmpty() ? tr("Nothing else depends on it.") : uses);
    messages.append(tr("You can restore it from “Recently deleted” for 30 days."));
    m_action = [this] { run(); };
    m_banner->confirmDestructive(tr("Delete %1?").arg(titlesText(m_toDelete)), messages.join(u'\n'), tr("Delete"),
                                 m_toDelete.size() == 1 ? m_toDelete.front().title : QString::number(m_toDelete.size()));
    hide();
}

/// The server rejects deleting a folder that had no alert rules at confirmation time but has some now.
void DeletionBar::run()
{
    std::vector<WriteRequest> requests;
    for (const ContentHit &each : m_toDelete) {
        const bool hasRules = isFolderHit(each) && m_contents[each.uid].alertRules > 0;
        requests.push_back({.subject = each.title,
                            .call = ApiCall::submit("DELETE", contentPath(each) + (hasRules ? "?forceDeleteRules=true"_L1 : ""_L1)),
                            .idempotency = WriteRequest::Idempotency::NotFoundOnRepeat});
    }
    runBatch(m_client, m_jobs, this, tr("Delete %1").arg(titlesText(m_toDelete)), requests,
             [this, toDelete = m_toDelete, hits = m_hits, current = QPointer(m_requests.context())](const BatchResults &results) {
                 Q_EMIT done();
                 std::vector<ContentHit> deleted;
                 for (std::size_t i = 0; i < results.size(); ++i) {
                     if (results[i])
                         deleted.push_back(toDelete.at(i));
                 }
                 if (!current || results.empty())
                     return;
                 deleted.empty() ? m_banner->showMessage(State::Down, {}, results.front().error().detail) : showUndo(deleted, hits);
                 m_close->setText(tr("Close"));
                 show();
             });
}

void DeletionBar::showUndo(const std::vector<ContentHit> &deleted, const std::vector<ContentHit> &hits)
{
    m_action = [this, deleted, hits] {
        restoreFromTrash(m_client, m_jobs, this, withContents(deleted, hits), hits, [this](const BatchResults &results) {
            Q_EMIT done();
            if (const auto failed = std::ranges::find_if_not(results, &Result<void>::has_value); failed != results.end()) {
                m_banner->showMessage(State::Down, tr("Not everything was restored."), failed->error().detail);
                show();
            }
        });
    };
    m_banner->showMessage(State::Info,
                          deleted.size() == 1 ? tr("“%1” was deleted.").arg(deleted.front().title)
                                              : tr("%L1 items were deleted.").arg(deleted.size()),
                          tr("Undo restores dashboards and folders with their permissions, public links and alert rules."), tr("Undo"));
}

} // namespace mdash::console

#include "moc_deletionbar.cpp"

#include "pages/authentication/identityconflictsview.h"

#include "pages/authentication/authenticationrows.h"
#include "widgets/actionbar.h"
#include "widgets/banner.h"
#include "widgets/card.h"
#include "widgets/icons.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

#include <QAction>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString conflictPath(const IdentityConflict &conflict)
{
    return u"%1/conflicts/%2"_s.arg(signInAdminPath).arg(conflict.id);
}

} // namespace

IdentityConflictsView::IdentityConflictsView(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_rows(identityConflictColumns()), m_prompt(new Banner(this)),
      m_view(new RowsView(m_rows, this))
{
    m_view->setAccessibleName(tr("Identity conflicts"));
    m_view->setWideColumn(0);
    m_link = addAction(icon(u"user-check"_s), tr("Link to user…"), this, &IdentityConflictsView::confirmLink);
    m_dismiss = addAction(icon(u"x"_s), tr("Dismiss"), this, &IdentityConflictsView::dismiss);
    auto *bar = new ActionBar(this);
    for (QAction *action : {m_link, m_dismiss}) {
        bar->add(changesCluster(action));
        m_view->addRowAction(action);
    }
    auto *header = new QHBoxLayout;
    header->addWidget(new Heading(m_view->accessibleName(), this));
    header->addWidget(bar, 1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addLayout(header);
    layout->addWidget(m_prompt);
    layout->addWidget(m_view, 1);
    connect(m_view, &RowsView::selectionMoved, this, &IdentityConflictsView::enableActions);
    connect(m_prompt, &Banner::actionTriggered, this, [this] { run(tr("Link an external identity"), {m_pendingLink}); });
    enableActions();
}

void IdentityConflictsView::setConflicts(const std::vector<IdentityConflict> &conflicts)
{
    std::vector<Row> rows;
    std::ranges::transform(conflicts, std::back_inserter(rows), identityConflictRow);
    m_rows.setRows(rows);
    enableActions();
}

void IdentityConflictsView::enableActions()
{
    const qsizetype count = m_view->selectedKeys().size();
    m_link->setEnabled(count == 1);
    m_dismiss->setEnabled(count > 0);
}

void IdentityConflictsView::confirmLink()
{
    const auto conflict = m_view->selectedValues().value(0).value<IdentityConflict>();
    m_pendingLink = {conflict.userLogin, ApiCall::submit("POST", conflictPath(conflict) + u"/link"_s)};
    QString impact = tr("The identity gets all permissions of this user, and the user's local password stops working. "
                        "Link them only if they are the same person.");
    if (conflict.userIsServerAdmin)
        impact += u'\n' + tr("%1 is a server administrator.").arg(conflict.userLogin);
    m_prompt->confirmDestructive(tr("Link the identity %1 (%2) to the user %3?").arg(conflict.subject, conflict.email, conflict.userLogin),
                                 impact, tr("Link to user"), conflict.userLogin);
}

void IdentityConflictsView::dismiss()
{
    std::vector<WriteRequest> requests;
    for (const QVariant &row : m_view->selectedValues()) {
        const auto conflict = row.value<IdentityConflict>();
        requests.push_back({.subject = conflict.login,
                            .call = ApiCall::submit("DELETE", conflictPath(conflict)),
                            .idempotency = WriteRequest::Idempotency::NotFoundOnRepeat});
    }
    run(tr("Dismiss identity conflicts"), requests);
}

void IdentityConflictsView::run(const QString &title, std::vector<WriteRequest> requests)
{
    m_prompt->clear();
    runBatch(m_client, m_jobs, this, title, std::move(requests), [this](const BatchResults &results) {
        const auto failed = std::ranges::find_if(results, [](const Result<void> &result) { return !result; });
        if (failed != results.end())
            m_prompt->showError(State::Warning, {}, failed->error());
        Q_EMIT changed();
    });
}

} // namespace mdash::console

#include "moc_identityconflictsview.cpp"

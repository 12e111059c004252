#include "pages/authentication/authenticationpage.h"

#include "pages/authentication/authenticationrows.h"
#include "pages/authentication/identityconflictsview.h"
#include "pages/authentication/signintestview.h"
#include "widgets/banner.h"
#include "widgets/detailpane.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QCheckBox>
#include <QDesktopServices>
#include <QSplitter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// Longer than the page's refresh interval, because a check makes every node call the provider.
constexpr std::chrono::seconds connectivityInterval{35};

} // namespace

AuthenticationPage::AuthenticationPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"authentication"_s, tr("Authentication"), tr("System"), u"lock"_s}, parent), m_client(client), m_rows(signInMethodColumns()),
      m_connectivityRows(signInConnectivityColumns()), m_note(new Banner(this))
{
    QWidget *lists = createLists(jobs);
    m_detail = new DetailPane(tr("Select a method to test it."), this);
    m_test = new SignInTestView(client, m_detail);
    m_detail->addSection(m_connectivity->accessibleName(), m_connectivity);
    m_detail->addSection(tr("Test sign-in"), m_test);
    QSplitter *splitter = listAndDetail(lists, m_detail);
    splitter->setSizes({10'000, 10'000}); // a test result needs half of the width
    body().addWidget(m_note);
    body().addWidget(splitter, 1);

    m_checkNow = addAction(icon(u"plug"_s), tr("Check connectivity"), this, [this] {
        resetConnectivity(Freshness::Loading);
        showSelected();
    });
    m_checkNow->setEnabled(false);
    QAction *edit = addAction(icon(u"external-link"_s), tr("Edit in browser"), this, &AuthenticationPage::editInBrowser);
    for (QAction *action : {m_checkNow, needsPermission(edit, u"settings:write"_s)}) {
        addPageAction(action);
        m_view->addRowAction(action);
    }
    connect(m_view, &RowsView::selectionMoved, this, &AuthenticationPage::onSelection);
    connect(m_conflicts, &IdentityConflictsView::changed, this, &AuthenticationPage::refresh);
    connect(m_note, &Banner::actionTriggered, m_note, &Banner::clear);
}

QWidget *AuthenticationPage::createLists(Jobs &jobs)
{
    auto *lists = new QWidget(this);
    m_view = new RowsView(m_rows, lists);
    m_view->setAccessibleName(tr("Sign-in methods"));
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    m_view->setEmptyText(tr("No single sign-on method is enabled."), u"lock"_s);
    m_showsAll = new QCheckBox(tr("Also show disabled methods"), lists);
    connect(m_showsAll, &QCheckBox::toggled, this, &AuthenticationPage::showMethods);
    m_view->setWideColumn(0);
    m_view->sortByColumn(1, Qt::AscendingOrder);
    m_connectivity = new RowsView(m_connectivityRows, lists);
    m_connectivity->setAccessibleName(tr("Connectivity"));
    m_connectivity->setWideColumn(2);
    m_connectivity->sortByColumn(1, Qt::AscendingOrder); // failures first
    m_connectivity->setEmptyText(tr("Select an enabled method to see which nodes reach its provider."), u"plug"_s);
    m_conflicts = new IdentityConflictsView(m_client, jobs, lists);
    auto *layout = new QVBoxLayout(lists);
    layout->setContentsMargins({});
    layout->setSpacing(10);
    layout->addWidget(m_view, 4);
    layout->addWidget(m_showsAll);
    layout->addWidget(m_conflicts, 3);
    m_conflicts->hide();
    return lists;
}

void AuthenticationPage::refresh()
{
    m_client.fetch<SignInOverview>({.path = signInAdminPath}, this, [this](const Result<SignInOverview> &overview) {
        if (!overview)
            return setFailed(overview.error());
        showOverview(*overview);
        setReady();
    });
}

void AuthenticationPage::refreshBadge()
{
    m_client.fetch<SignInOverview>({.path = signInAdminPath}, this, [this](const Result<SignInOverview> &overview) {
        if (overview)
            showBadge(*overview);
    });
}

void AuthenticationPage::showObject(const QString &provider)
{
    if (!m_rows.find(provider).isValid() && std::ranges::count(m_methods, provider, &SignInMethod::provider) > 0)
        m_showsAll->setChecked(true);
    m_pendingSelection = m_view->selectKey(provider) ? QString() : provider;
}

void AuthenticationPage::showOverview(const SignInOverview &overview)
{
    m_methods = overview.methods;
    showMethods();
    m_conflicts->setVisible(!overview.conflicts.empty());
    m_conflicts->setConflicts(overview.conflicts);
    if (!m_pendingSelection.isEmpty())
        showObject(m_pendingSelection);
    showSelected();
    showBadge(overview);
}

void AuthenticationPage::showMethods()
{
    std::vector<Row> rows;
    for (const SignInMethod &method : m_methods) {
        if (method.isEnabled || isMisconfigured(method) || m_showsAll->isChecked())
            rows.push_back(signInMethodRow(method));
    }
    m_rows.setRows(rows);
}

void AuthenticationPage::showBadge(const SignInOverview &overview)
{
    const auto count = std::ranges::count_if(overview.methods, isMisconfigured) + std::ssize(overview.conflicts);
    Q_EMIT badgeChanged(count > 0 ? Badge{QString::number(count), State::Warning} : Badge());
}

const SignInMethod *AuthenticationPage::selected() const
{
    const auto found = std::ranges::find(m_methods, m_view->selectedKeys().value(0), &SignInMethod::provider);
    return found == m_methods.end() ? nullptr : &*found;
}

void AuthenticationPage::onSelection()
{
    const SignInMethod method = selected() ? *selected() : SignInMethod();
    Q_EMIT objectChanged(method.provider, method.name);
    m_test->setProvider(method.provider);
    resetConnectivity(Freshness::Loading);
    showSelected();
}

void AuthenticationPage::showSelected()
{
    const SignInMethod *method = selected();
    if (method)
        m_detail->setDetail(method->name, signInMethodFacts(*method));
    else
        m_detail->clear();
    const bool isUsable = method && method->isEnabled && !isMisconfigured(*method);
    m_checkNow->setEnabled(isUsable);
    if (!isUsable)
        resetConnectivity(Freshness::Fresh);
    else if (m_nextCheck.hasExpired())
        checkConnectivity();
}

void AuthenticationPage::resetConnectivity(Freshness freshness)
{
    m_check.restart();
    m_nextCheck = {};
    m_connectivityRows.setRows({});
    setFreshness(*m_connectivity, freshness);
}

void AuthenticationPage::checkConnectivity()
{
    m_nextCheck.setRemainingTime(connectivityInterval);
    const ApiCall call{.path = u"%1/providers/%2/connectivity"_s.arg(signInAdminPath, selected()->provider)};
    m_client.fetch<SignInConnectivity>(call, m_check.restart(), [this](const Result<SignInConnectivity> &connectivity) {
        showOutcome(*m_connectivity, connectivity);
        if (connectivity)
            m_connectivityRows.setRows(signInConnectivityRows(*connectivity));
    });
}

void AuthenticationPage::editInBrowser()
{
    QUrl url = m_client.state().node.isEmpty() ? m_client.nodes().value(0) : m_client.state().node;
    for (const SignInMethod &method : m_methods) { // an OAuth sign-in works only at the root URL
        if (method.isEnabled && isWebUrl(QUrl(method.callbackUrl)))
            url = QUrl(method.callbackUrl.section(u"/login/"_s, 0, -2));
    }
    url.setPath(url.path() + u"/admin/authentication/"_s + m_view->selectedKeys().value(0));
    if (!QDesktopServices::openUrl(url))
        m_note->showMessage(State::Warning, {}, tr("No browser was found. Open this link: %1").arg(url.toString()), tr("Close"));
}

} // namespace mdash::console

#include "moc_authenticationpage.cpp"

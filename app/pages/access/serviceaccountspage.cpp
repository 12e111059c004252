#include "pages/access/serviceaccountspage.h"

#include "models/offthread.h"
#include "pages/access/accessform.h"
#include "pages/access/accessrows.h"
#include "pages/access/accountchanges.h"
#include "pages/access/permissiontab.h"
#include "pages/access/rowactions.h"
#include "widgets/buttons.h"
#include "widgets/rowsview.h"

#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QLineEdit>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

ServiceAccountsPage::ServiceAccountsPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : AccessPage({u"service-accounts"_s, tr("Service accounts"), tr("Access"), u"bot"_s},
                 {u"/api/serviceaccounts/search"_s, serviceAccountColumns(), tr("Filter, for example role:admin"),
                  tr("No service account matches. Programs use service account tokens to call the API.")},
                 client, jobs, parent),
      m_keyForm(new AccessForm(tr("Copy token"), this)), m_key(m_keyForm->addText(tr("Token")))
{
    using Account = ServiceAccountReport;
    m_keyForm->cancelButton()->setText(tr("Close"));
    addAboveList(m_keyForm);
    addCreateAction();
    rowActions().forEachWithRole<Account>(tr("Set role"), u"serviceaccounts:write"_s, &serviceAccountRoleChange);
    addRenameAction();
    rowActions().forEach<Account>(u"ban"_s, tr("Disable"), u"serviceaccounts:write"_s,
                                  [](const Account &account) { return serviceAccountSwitch(account, true); });
    rowActions().forEach<Account>(u"circle-check"_s, tr("Enable"), u"serviceaccounts:write"_s,
                                  [](const Account &account) { return serviceAccountSwitch(account, false); });
    destructive(rowActions().forEach<Account>(u"trash-2"_s, tr("Delete…"), u"serviceaccounts:delete"_s, &serviceAccountDeletion));
    addTokensTab();
    addTab(new PermissionTab(client, *this, u"users"_s));
    addHistoryTab(u"service-account"_s);
}

void ServiceAccountsPage::load()
{
    loadPages(&ServiceAccountPage::serviceAccounts, &serviceAccountRows);
}

void ServiceAccountsPage::refreshBadge()
{
    client().fetch<ServiceAccountPage>({.path = u"/api/serviceaccounts/search"_s}, this, [this](const Result<ServiceAccountPage> &first) {
        if (!first || std::cmp_not_equal(first->serviceAccounts.size(), first->totalCount))
            return;
        offThread(
            this, [first] { return serviceAccountRows(first->serviceAccounts); },
            [this](const std::vector<Row> &rows) { showBadge(rows); });
    });
}

/// Counts the enabled accounts with an expired or expiring token. If there are none, shows the total.
void ServiceAccountsPage::showBadge(const std::vector<Row> &rows)
{
    const auto expiring = std::ranges::count_if(
        rows, [](const Row &row) { return row.cells.back().state != State::None && !row.value.value<ServiceAccountReport>().isDisabled; });
    Q_EMIT badgeChanged(expiring > 0 ? Badge{QString::number(expiring), State::Warning, u"expiry:!"_s} : Badge());
}

void ServiceAccountsPage::addCreateAction()
{
    AccessForm *form = addForm(tr("Add service account"));
    QLineEdit *name = form->addText(tr("Name"));
    form->require(name, tr("Enter a name."));
    QComboBox *role = form->addRole();
    const auto submit = [=, this] {
        const QString wanted = name->text().trimmed();
        perform(*form, serviceAccountCreation(wanted, role->currentData().toString()), [this, wanted] { showObject(wanted); });
    };
    const auto open = [form, submit] { form->open(tr("New service account"), submit); };
    primary(writing(addListAction(u"plus"_s, tr("Add service account…"), open), u"serviceaccounts:create"_s));
}

void ServiceAccountsPage::addRenameAction()
{
    AccessForm *form = addForm(tr("Save"));
    QLineEdit *name = form->addText(tr("Name"));
    form->require(name, tr("Enter a name."));
    const auto open = [=, this](const ServiceAccountReport &account) {
        const auto submit = [=, this, conflicts = Conflicts()] {
            perform(*form, serviceAccountRenaming(account, name->text().trimmed(), conflicts));
        };
        if (form->open(tr("Rename the service account %1").arg(account.name), submit))
            name->setText(account.name);
    };
    list().setDefaultAction(rowActions().place(
        writing(rowActions().ofOne<ServiceAccountReport>(u"pencil"_s, tr("Rename…"), open), u"serviceaccounts:write"_s)));
}

void ServiceAccountsPage::addTokensTab()
{
    RelatedRows *tab =
        addTab(new RelatedRows(client(), *this, tr("Tokens"), tokenColumns(), tr("No program can use this account until it has a token.")));
    tab->readFrom<std::vector<TokenReport>>(u"/api/serviceaccounts/%1/tokens"_s, &tokenRows);
    AccessForm *form = addForm(tr("Add token"));
    QLineEdit *name = form->addText(tr("Name"));
    form->require(name, tr("Enter a name."));
    QComboBox *lifetime = form->addChoice(tr("Expiry"));
    for (const int days : {90, 1, 7, 30, 365})
        lifetime->addItem(days == 1 ? tr("After a day") : tr("After %1 days").arg(days), days);
    lifetime->addItem(tr("Never"), 0);
    const auto add = [=, this](const ServiceAccountReport &account) {
        const QString token = name->text().trimmed();
        perform(*form,
                tokenCreation(account, token, lifetime->currentData().toInt(), [this, token](const Secret &key) { showKey(token, key); }));
    };
    const auto open = [form, add](const ServiceAccountReport &account) {
        form->open(tr("New token for %1").arg(account.name), [add, account] { add(account); });
    };
    tab->rowActions().place(
        writing(rowActions().ofOne<ServiceAccountReport>(u"plus"_s, tr("Add token…"), open), u"serviceaccounts:write"_s));
    const auto revoke = [this](const TokenReport &token) { return tokenDeletion(selectedValue().value<ServiceAccountReport>(), token); };
    destructive(tab->rowActions().forEach<TokenReport>(u"trash-2"_s, tr("Revoke token…"), u"serviceaccounts:write"_s, revoke));
}

void ServiceAccountsPage::showKey(const QString &token, const Secret &key)
{
    m_keyForm->open(tr("Copy the token %1 now: it is not shown again.").arg(token),
                    [this] { QGuiApplication::clipboard()->setText(m_key->text()); });
    m_key->setText(QString::fromUtf8(key.reveal()));
    m_key->setReadOnly(true);
    m_key->selectAll();
}

} // namespace mdash::console

#include "moc_serviceaccountspage.cpp"

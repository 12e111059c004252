#include "pages/access/offboardingview.h"

#include "languages/servertexts.h"
#include "pages/access/accessform.h"
#include "pages/access/offboardingrows.h"
#include "pages/access/rowactions.h"
#include "pages/access/userchanges.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/filterbar.h"
#include "widgets/freshness.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QCheckBox>
#include <QLineEdit>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

OffboardingView::OffboardingView(ClusterClient &client, const People &people, QWidget *parent)
    : TaskView(parent), m_client(client), m_people(people), m_rows(offboardingColumns()), m_account(new Banner(this)),
      m_problem(new Banner(this)), m_view(new RowsView(m_rows, this)), m_showsUnknown(new QCheckBox(this)),
      m_form(new AccessForm(tr("Transfer"), this)), m_notes(hintLabel({}, this))
{
    const auto disable = [this] {
        if (const MaybeChange change = userSwitch(m_user, true))
            Q_EMIT requested({*change});
    };
    m_disable = writing(addButton(u"ban"_s, tr("Disable account"), disable), u"users:disable"_s);
    addButton(u"refresh-cw"_s, tr("Reload"), [this] { reload(); });
    addButton(u"chevron-left"_s, tr("Back to users"), [this] { Q_EMIT closed(); });
    m_view->setAccessibleName(tr("Offboarding"));
    m_view->setWideColumn(4);
    m_view->sortByColumn(1, Qt::AscendingOrder);
    m_view->setEmptyText(tr("Nothing is recorded for this user."));
    auto *bar = new FilterBar(*m_view, tr("Filter by name or kind"), this);
    bar->takeFindKey();
    m_actions = new RowActions(*m_view, *this, [bar](QAction *action) { bar->add(action); });
    addTransferAction();
    destructive(m_actions->forEach<OffboardingEntry>(u"x"_s, tr("Revoke…"), u"org.users:write"_s, &offboardingRevocation));
    auto *middle = new QHBoxLayout;
    middle->addWidget(m_view, 2);
    middle->addWidget(m_form, 1);
    body().addWidget(m_account);
    body().addWidget(m_problem);
    body().addWidget(bar);
    body().addLayout(middle, 1);
    body().addWidget(m_showsUnknown);
    body().addWidget(m_notes);
    connect(m_actions, &RowActions::requested, this, &OffboardingView::requested);
    connect(m_showsUnknown, &QCheckBox::toggled, this, &OffboardingView::showRows);
    connect(m_form, &AccessForm::left, m_view, qOverload<>(&QWidget::setFocus));
    showRows();
}

void OffboardingView::addTransferAction()
{
    QLineEdit *successor = m_form->addText(tr("New owner"));
    m_form->require(successor, tr("Enter a login or an e-mail address."));
    m_form->body().insertWidget(1, hintLabel(tr("A transferred token or link still works for anyone who has a copy.")));
    const auto isPossible = [](const QVariantList &rows) {
        return std::ranges::any_of(rows, [](const QVariant &row) { return row.value<OffboardingEntry>().item.canTransfer; });
    };
    const auto openForm = [this, successor](const QVariantList &) {
        m_form->open(tr("Transfer the selected items"), [this, successor] { transferTo(successor->text().trimmed()); });
    };
    m_actions->place(writing(m_actions->create(u"arrow-right"_s, tr("Transfer…"), isPossible, openForm), u"org.users:write"_s));
}

void OffboardingView::transferTo(const QString &loginOrEmail)
{
    const auto successor = std::ranges::find_if(*m_people, [&loginOrEmail](const UserRow &user) {
        return QStringList{user.login, user.email}.contains(loginOrEmail, Qt::CaseInsensitive);
    });
    if (successor == m_people->end() || successor->id == m_user.id || successor->isDisabled)
        return m_form->reject(tr("“%1” is not the login or address of another active user.").arg(loginOrEmail.left(80)));
    AccessChanges changes;
    for (const QVariant &row : m_view->selectedValues()) {
        if (MaybeChange change = offboardingTransfer(row.value<OffboardingEntry>(), *successor))
            changes.push_back(std::move(*change));
    }
    if (changes.empty())
        return m_form->reject(tr("Select an item that can be transferred."));
    m_form->finish();
    Q_EMIT requested(changes);
}

void OffboardingView::open(const UserRow &user)
{
    m_user = user;
    m_all.clear();
    m_form->finish();
    m_notes->clear();
    m_showsUnknown->setChecked(false);
    setFreshness(*m_view, Freshness::Loading);
    showRows();
    showAccount();
    present(tr("Offboarding of %1").arg(user.name.isEmpty() ? user.login : u"%1 (%2)"_s.arg(user.name, user.login)));
    reload();
}

void OffboardingView::showAccount()
{
    if (const auto current = std::ranges::find(*m_people, m_user.id, &UserRow::id); current != m_people->end())
        m_user = *current;
    m_disable->setEnabled(!m_user.isDisabled);
    m_account->showMessage(m_user.isDisabled ? State::Info : State::Warning,
                           m_user.isDisabled ? tr("The account is disabled.") : tr("The account can still sign in."),
                           tr("Tokens, links and e-mails outlive an account, so transfer or revoke them before you delete it."));
}

void OffboardingView::reload()
{
    const auto take = [this](const Result<Offboarding> &found) {
        showOutcome(*m_view, found);
        if (!found)
            return m_problem->showError(State::Down, {}, found.error());
        QStringList notes;
        std::ranges::transform(found->notes, std::back_inserter(notes), serverText);
        m_notes->setText(notes.join(u' '));
        m_all = offboardingRows(*found, m_user.id);
        showRows();
    };
    m_problem->clear();
    m_client.fetch<Offboarding>({.path = u"/api/users/%1/offboarding"_s.arg(m_user.id)}, m_requests.restart(), take);
}

/// Items without a creator are listed only on request, so that selecting all rows does not include those of other users.
void OffboardingView::showRows()
{
    std::vector<Row> own = m_all;
    const auto unknown = std::erase_if(own, [](const Row &row) { return row.value.value<OffboardingEntry>().item.isCreatorUnknown; });
    m_showsUnknown->setText(tr("Also list the items with no recorded creator, which may be this user’s: %1").arg(unknown));
    m_showsUnknown->setVisible(unknown > 0);
    m_rows.setRows(m_showsUnknown->isChecked() ? m_all : own);
    m_actions->follow();
}

} // namespace mdash::console

#include "moc_offboardingview.cpp"

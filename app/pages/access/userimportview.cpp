#include "pages/access/userimportview.h"

#include "models/offthread.h"
#include "models/texts.h"
#include "pages/access/pagination.h"
#include "pages/access/teamchanges.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/card.h"
#include "widgets/filterbar.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QFileInfo>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

UserImportView::UserImportView(ClusterClient &client, QWidget *parent)
    : TaskView(parent), m_client(client), m_rows(userImportColumns()), m_summary(new Banner(this))
{
    addButton(u"refresh-cw"_s, tr("Read again"), [this] { reload(); });
    addButton(u"x"_s, tr("Cancel"), [this] { Q_EMIT closed(); });
    m_import = primary(changesCluster(addButton(u"upload"_s, tr("Import users"), [this] {
        Q_EMIT closed();
        Q_EMIT accepted(m_plan.changes, invitationNotice());
    })));
    m_import->setEnabled(false);
    connect(this, &TaskView::closed, m_import, [this] { m_import->setEnabled(false); });
    addEncoding();
    addMapping();
    auto *view = new RowsView(m_rows, this);
    view->setAccessibleName(tr("Users in the file"));
    view->setWideColumn(3);
    view->sortByColumn(0, Qt::AscendingOrder);
    auto *bar = new FilterBar(*view, tr("Filter users"), this);
    bar->takeFindKey();
    body().addWidget(m_summary);
    body().addWidget(bar);
    body().addWidget(view, 1);
    connect(m_summary, &Banner::actionTriggered, this, [this] {
        AccessChanges creations;
        for (const QString &name : std::as_const(m_plan.missingTeams))
            creations.push_back(teamCreation(name, {}));
        Q_EMIT requested(creations);
    });
}

/// Excel saves CSV in the code page of the system's language, and the file does not say which.
void UserImportView::addEncoding()
{
    m_encoding = new QComboBox(this);
    m_encoding->setAccessibleName(tr("Encoding"));
    const std::pair<QString, const char *> encodings[] = {{tr("Unicode"), "UTF-8"},
                                                          {tr("Western European"), "windows-1252"},
                                                          {tr("Central European"), "windows-1250"},
                                                          {tr("Cyrillic"), "windows-1251"},
                                                          {tr("Greek"), "windows-1253"},
                                                          {tr("Turkish"), "windows-1254"},
                                                          {tr("Baltic"), "windows-1257"},
                                                          {tr("Simplified Chinese"), "GB18030"},
                                                          {tr("Traditional Chinese"), "Big5"},
                                                          {tr("Japanese"), "Shift_JIS"},
                                                          {tr("Korean"), "EUC-KR"},
                                                          {tr("Western European"), "macintosh"}};
    for (const auto &[script, name] : encodings)
        m_encoding->addItem(tr("%1 (%2)").arg(script, QLatin1StringView(name)), QString::fromLatin1(name));
    auto *row = new QHBoxLayout;
    row->addWidget(new QLabel(tr("Encoding"), this));
    row->addWidget(m_encoding);
    row->addWidget(hintLabel(tr("Choose another if the file is refused, or if letters look wrong."), this), 1);
    body().addLayout(row);
    connect(m_encoding, &QComboBox::currentIndexChanged, this, &UserImportView::reload);
}

void UserImportView::addMapping()
{
    constexpr int fieldsPerRow = 5;
    m_mapping = new QWidget(this);
    auto *grid = new QGridLayout(m_mapping);
    grid->setContentsMargins({});
    for (const UserField field : userFields()) {
        const int row = static_cast<int>(m_columns.size()) / fieldsPerRow, column = static_cast<int>(m_columns.size()) % fieldsPerRow * 2;
        QComboBox *choice = m_columns[field] = new QComboBox(m_mapping);
        choice->setAccessibleName(tr("Column for %1").arg(userFieldText(field)));
        choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        auto *label = new QLabel(userFieldText(field), m_mapping);
        label->setIndent(column > 0 ? 12 : 0);
        grid->addWidget(label, row, column, Qt::AlignRight);
        grid->addWidget(choice, row, column + 1);
        grid->setColumnStretch(column + 1, 1);
        connect(choice, &QComboBox::currentIndexChanged, this, &UserImportView::review);
    }
    m_hasHeader = new QCheckBox(tr("The first row has column names"), m_mapping);
    m_sendsMail = new QCheckBox(tr("Send invitations by e-mail"), m_mapping);
    m_ignored = hintLabel({}, m_mapping);
    auto *options = new QHBoxLayout;
    options->setSpacing(16);
    options->addWidget(m_hasHeader);
    options->addWidget(m_sendsMail);
    options->addWidget(m_ignored, 1);
    grid->addLayout(options, grid->rowCount(), 0, 1, -1);
    body().addWidget(m_mapping);
    connect(m_sendsMail, &QCheckBox::clicked, this, &UserImportView::review);
    connect(m_hasHeader, &QCheckBox::clicked, this, [this](bool hasHeader) {
        m_table.hasHeader = hasHeader;
        showMapping();
    });
}

template<typename Value, typename Next>
auto UserImportView::step(Next next)
{
    m_import->setEnabled(false);
    return [this, next, number = ++m_step](const Result<Value> &result) {
        if (number != m_step)
            return;
        if (result)
            return next(*result);
        m_summary->showMessage(State::Down, tr("Nothing can be imported."), result.error().detail);
    };
}

void UserImportView::open(const QString &path, const OrganisationHit &organisation)
{
    m_path = path;
    m_target = {organisation};
    m_sendsMail->setChecked(true);
    const QSignalBlocker blocker(m_encoding);
    m_encoding->setCurrentIndex(0); // any file is valid in most code pages, so the last choice would garble this one unnoticed
    present(tr("Import %1 into %2").arg(QFileInfo(path).fileName(), organisation.name));
    reload();
}

void UserImportView::reload()
{
    m_mapping->setEnabled(false);
    m_rows.setRows({});
    m_summary->showMessage(State::Info, {}, tr("Comparing the file with the users…"));
    const auto take = [this](const UsersTable &table) {
        if (!m_table.lines.empty() && m_table.lines.front().cells == table.lines.front().cells)
            m_table.lines = table.lines;
        else
            m_table = table;
        loadTarget();
    };
    offThread(
        this, [path = m_path, encoding = m_encoding->currentData().toString()] { return readUsersTable(path, encoding); },
        step<UsersTable>(take));
}

void UserImportView::loadTarget()
{
    const auto takeStatus = [this](const OnboardingStatus &status) {
        const bool canSend = status.sendsMail && status.allowsPasswords;
        m_target.onboarding = status;
        m_mapping->setEnabled(true);
        m_sendsMail->setChecked(canSend && (m_sendsMail->isChecked() || !m_sendsMail->isEnabled()));
        m_sendsMail->setEnabled(canSend && status.createsUsers);
        showMapping();
    };
    const auto takeTeams = [this, takeStatus](const std::vector<TeamReport> &teams) {
        m_target.teams = teams;
        m_client.fetch<OnboardingStatus>({.path = u"/api/org/onboarding"_s}, this, step<OnboardingStatus>(takeStatus));
    };
    const auto takePeople = [this, takeTeams](const People &people) {
        m_target.people = people;
        fetchAllPages(m_client, this, u"/api/teams/search"_s, &TeamPage::teams, step<std::vector<TeamReport>>(takeTeams));
    };
    fetchPeople(m_client, this, step<People>(takePeople));
}

void UserImportView::showMapping()
{
    const QStringList names = QStringList(u"–"_s) + columnNamesOf(m_table);
    for (const auto &[field, choice] : m_columns) {
        const QSignalBlocker blocker(choice);
        choice->clear();
        choice->addItems(names);
        choice->setCurrentIndex(static_cast<int>(m_table.mapping.value(field, -1)) + 1);
    }
    m_hasHeader->setChecked(m_table.hasHeader);
    review();
}

void UserImportView::review()
{
    constexpr qsizetype maxNamed = 6;
    QStringList ignored = columnNamesOf(m_table);
    m_table.mapping.clear();
    for (const auto &[field, choice] : m_columns) {
        if (const int column = choice->currentIndex() - 1; column >= 0) {
            m_table.mapping[field] = column;
            ignored[column].clear();
        }
    }
    ignored.removeAll(QString());
    m_ignored->setToolTip(plainTip(ignored.join(u", "_s)));
    if (ignored.size() > maxNamed)
        ignored = ignored.first(maxNamed) << u"+%1"_s.arg(ignored.size() - maxNamed);
    m_ignored->setText(ignored.isEmpty() ? QString() : tr("Ignored columns: %1.").arg(ignored.join(u", "_s)));
    const auto plan = [table = m_table, target = m_target, sendsMail = m_sendsMail->isChecked()] {
        return planUserImport(listedUsersOf(table), target, sendsMail);
    };
    const auto take = [this](const UserImportPlan &planned) {
        m_plan = planned;
        showPlan();
    };
    offThread(this, plan, step<UserImportPlan>(take));
}

void UserImportView::showPlan()
{
    m_rows.setRows(m_plan.rows);
    if (!m_table.mapping.contains(UserField::Login) && !m_table.mapping.contains(UserField::Email))
        return m_summary->showMessage(State::Warning, {}, tr("Choose the column with the login or the e-mail address."));
    if (!m_plan.missingTeams.isEmpty())
        return m_summary->showMessage(State::Warning, tr("The file names teams that do not exist:"),
                                      m_plan.missingTeams.join(u", "_s).left(300), tr("Create the teams"));
    if (!m_plan.problems.isEmpty())
        return m_summary->showMessage(State::Down, tr("Lines to correct: %1.").arg(m_plan.problems.size()), m_plan.problems.front());
    const QString counts = tr("Users in the file: %1. New: %2. Changed: %3. Invitations to send: %4."), notice = invitationNotice();
    m_summary->showMessage(notice.isEmpty() ? State::Info : State::Warning,
                           counts.arg(m_plan.rows.size()).arg(m_plan.added).arg(m_plan.changed).arg(m_plan.invited), notice);
    m_import->setEnabled(!m_plan.changes.empty());
}

QString UserImportView::invitationNotice() const
{
    const OnboardingStatus &status = m_target.onboarding;
    QStringList sentences;
    if (!status.allowsPasswords && m_plan.added > 0)
        sentences << tr("No invitations are sent, because password sign-in is off. New users sign in with single sign-on.");
    else if (!status.sendsMail && (status.createsUsers ? m_plan.uninvited : m_plan.added) > 0)
        sentences << tr("No invitations are sent, because the server has no [smtp] settings.");
    if (m_plan.uninvited > 0)
        sentences
            << tr("Users without an invitation: %1. Set their passwords, or import the file again to invite them.").arg(m_plan.uninvited);
    if (!status.createsUsers)
        sentences << tr("Only a server administrator can set logins, passwords, profiles and states. New users get a link, which is listed "
                        "under Invitations. Once they have accepted, import the file again to add them to their teams.");
    return sentences.join(u' ');
}

} // namespace mdash::console

#include "moc_userimportview.cpp"

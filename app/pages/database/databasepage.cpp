#include "pages/database/databasepage.h"

#include "client/servertext.h"
#include "models/texts.h"
#include "widgets/banner.h"
#include "widgets/rowsview.h"

#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

const QString movePath = u"/api/admin/database/move"_s;

QString countText(qint64 count)
{
    return numberText(static_cast<double>(count));
}

std::vector<Row> tableRows(const std::vector<MovedTable> &tables)
{
    std::vector<Row> rows;
    for (const MovedTable &table : tables)
        rows.push_back({table.name, {{table.name}, {countText(table.rows), table.rows}, {table.checksum, {}, State::Ok}}});
    return rows;
}

QString stepText(const MoveReport &move)
{
    if (move.step == "prepare"_L1)
        return DatabasePage::tr("Preparing both databases.");
    if (move.step == "copy"_L1)
        return DatabasePage::tr("Copying %1 of about %2 rows.").arg(countText(move.rowsDone), countText(move.rows));
    if (move.step == "compare"_L1)
        return DatabasePage::tr("Comparing %1 of about %2 rows.").arg(countText(move.rowsDone), countText(move.rows));
    return DatabasePage::tr("Copying what has changed meanwhile.");
}

/// Copying and comparing take about half each.
int percentOf(const MoveReport &move)
{
    const int ofStep = static_cast<int>(std::min<qint64>(45, 45 * move.rowsDone / (move.rows + 1)));
    return move.step == "prepare"_L1 ? 0 : move.step == "copy"_L1 ? 5 + ofStep : move.step == "compare"_L1 ? 50 + ofStep : 95;
}

} // namespace

DatabasePage::DatabasePage(ClusterClient &client, QWidget *parent)
    : Page({u"database"_s, tr("Database"), tr("System"), u"database"_s}, parent), m_client(client),
      m_tables({{u"table"_s, tr("Table")}, {u"rows"_s, tr("Rows"), true}, {u"checksum"_s, tr("Checksum on both sides")}}),
      m_name(new QLabel(this)), m_url(new QLineEdit(this)), m_check(changesCluster(new QPushButton(tr("Check"), this))),
      m_move(changesCluster(new QPushButton(tr("Move now"), this))), m_cancel(changesCluster(new QPushButton(tr("Cancel the move"), this))),
      m_verdict(new Banner(this)), m_news(new Banner(this)), m_bar(new QProgressBar(this))
{
    m_name->setTextFormat(Qt::PlainText);
    m_name->setWordWrap(true);
    m_name->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto *about = new QLabel(tr("A move copies everything to an empty PostgreSQL, MySQL or MariaDB while people work. In the end writing "
                                "pauses for a moment, and all nodes go on at the new database; everybody stays signed in."),
                             this);
    about->setWordWrap(true);
    m_bar->setAccessibleName(tr("Progress of the move"));
    m_bar->hide();
    auto *view = new RowsView(m_tables, this);
    view->setWideColumn(2);
    view->sortByColumn(1, Qt::DescendingOrder);
    view->setAccessibleName(tr("Tables that were moved"));
    view->setEmptyText(tr("After a move, each table stands here with its checksum."));
    for (QWidget *each : std::initializer_list<QWidget *>{m_name, about, makeForm(), m_verdict, m_news, m_bar})
        body().addWidget(each);
    body().addWidget(view, 1);
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &DatabasePage::refresh);
    enableActs();
}

QWidget *DatabasePage::makeForm()
{
    auto *form = new QWidget(this);
    auto *label = new QLabel(tr("&New database"), form);
    label->setBuddy(m_url);
    m_url->setObjectName(u"url"_s);
    m_url->setPlaceholderText(tr("postgres://user:password@host/name"));
    auto *layout = new QHBoxLayout(form);
    layout->setContentsMargins({});
    for (QWidget *each : std::initializer_list<QWidget *>{label, m_url, m_check, m_move, m_cancel})
        layout->addWidget(each);
    connect(m_url, &QLineEdit::textChanged, this, [this] {
        m_isChecked = false;
        m_verdict->clear();
        enableActs();
    });
    connect(m_url, &QLineEdit::returnPressed, m_check, &QPushButton::click);
    connect(m_check, &QPushButton::clicked, this, [this] { order(true); });
    connect(m_move, &QPushButton::clicked, this, [this] { order(false); });
    connect(m_cancel, &QPushButton::clicked, this, &DatabasePage::cancel);
    return form;
}

void DatabasePage::enableActs()
{
    const bool isRunning = m_database.move && m_database.move->state == "running"_L1;
    const bool isFree = m_database.allowsMove && !isRunning && !m_isOrdering;
    m_check->setEnabled(isFree && !m_url->text().trimmed().isEmpty());
    m_move->setEnabled(isFree && m_isChecked);
    m_cancel->setVisible(isRunning);
    m_bar->setVisible(isRunning);
    if (isRunning && isVisible())
        m_soon.start(std::chrono::seconds(1));
}

void DatabasePage::refresh()
{
    m_client.ask<DatabaseInUse>({.path = u"/api/admin/database"_s}, this, [this](const Result<DatabaseInUse> &database) {
        if (database) {
            m_database = *database;
            m_name->setText(tr("The cluster uses %1.").arg(database->name));
            if (database->move)
                showMove(*database->move);
            if (!database->allowsMove)
                m_verdict->say(State::Info, {},
                               tr("[database] move_by_api is off, so only the command move on a node's machine can do it."));
        }
        enableActs();
        database ? setReady() : setFailed(database.error());
    });
}

void DatabasePage::showMove(const MoveReport &move)
{
    m_tables.setRows(tableRows(move.tables));
    m_bar->setValue(percentOf(move));
    if (move.state == "running"_L1)
        m_news->say(State::Info, tr("Moving to %1.").arg(move.to), stepText(move));
    else if (move.state == "failed"_L1)
        m_news->say(State::Warning, tr("Not moved to %1; nothing is lost.").arg(move.to), serverText(move.error));
    else
        m_news->say(
            State::Ok, tr("Moved."),
            tr("%1 began it at %2, and the old database was locked for %3 ms. Set [database] url on each node before you remove %4.")
                .arg(move.startedBy, timeText(move.startedAt), countText(move.pauseMs), move.from));
}

void DatabasePage::order(bool isDryRun)
{
    m_isOrdering = true;
    enableActs();
    m_verdict->say(State::Info, {}, tr("Asking the new database…"));
    const QString typed = m_url->text();
    const std::string body = jsonOf(MoveRequest{Secret(typed.trimmed().toUtf8()), isDryRun});
    m_client.ask<MoveReport>(ApiCall::order("POST", movePath, body), this, [this, isDryRun, typed](const Result<MoveReport> &move) {
        m_isOrdering = false;
        m_isChecked = move && isDryRun && typed == m_url->text();
        if (!move)
            m_verdict->say(State::Warning, {}, move.error().detail);
        else if (isDryRun)
            m_verdict->say(
                State::Ok, {},
                tr("%1 rows can be moved to %2. The old database takes no writes afterwards.").arg(countText(move->rows), move->to));
        else
            m_url->clear();
        enableActs();
        refresh();
    });
}

void DatabasePage::cancel()
{
    m_client.send(ApiCall::order("DELETE", movePath), this, [this](const Result<ApiAnswer> &answer) {
        if (!answer)
            m_verdict->say(State::Warning, {}, answer.error().detail);
        refresh();
    });
}

} // namespace mdash::console

#include "moc_databasepage.cpp"

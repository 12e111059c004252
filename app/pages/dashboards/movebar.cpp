#include "pages/dashboards/movebar.h"

#include "api/audience.h"
#include "languages/servertexts.h"
#include "models/dashboardfolders.h"
#include "models/dashboardrows.h"
#include "models/dashboardtext.h"
#include "widgets/folderchoice.h"
#include "widgets/formlabels.h"
#include "widgets/question.h"

#include <QComboBox>
#include <QFormLayout>
#include <QKeyEvent>
#include <QLineEdit>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// One line for each kind of change.
QString accessChangeText(const MovePreview &preview)
{
    QStringList lines;
    if (preview.opensToAnonymous)
        lines.append(MoveBar::tr("Anonymous visitors gain access."));
    for (const auto &[text, callers] : {std::pair(MoveBar::tr("Accounts that gain access: %1."), preview.gain),
                                        std::pair(MoveBar::tr("Accounts with a higher permission: %1."), preview.raised),
                                        std::pair(MoveBar::tr("Accounts with a lower permission or none: %1."), preview.lowered)}) {
        QStringList names(callers.names.begin(), callers.names.end());
        if (callers.count > names.size())
            names.append(u"…"_s);
        const QString count = QLocale().toString(callers.count);
        if (callers.count > 0)
            lines.append(text.arg(callers.names.empty() ? count : u"%1 (%2)"_s.arg(count, names.join(u", "_s))));
    }
    if (lines.isEmpty())
        lines.append(MoveBar::tr("Nobody's access changes."));
    for (const UserText &note : preview.notes)
        lines.append(serverText(note));
    return lines.join(u'\n');
}

} // namespace

MoveBar::MoveBar(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_question(new Question(this, Question::Place::Form)),
      m_folder(searchableChoice(this))
{
    m_folder->setAccessibleName(tr("Destination folder"));
    m_folder->lineEdit()->setPlaceholderText(tr("Type to search the folders"));
    auto *layout = new QFormLayout(this);
    layout->setContentsMargins({});
    layout->addRow(m_folder->accessibleName(), m_folder);
    layout->addRow(m_question);
    connect(m_folder, &QComboBox::currentTextChanged, this, &MoveBar::preview);
    connect(m_folder, &QComboBox::activated, this, &MoveBar::preview); // two folders can have the same title
    connect(m_question, &QDialog::rejected, this, &QWidget::hide);
    connect(m_question, &QDialog::accepted, this, &MoveBar::confirm);
    hide();
}

void MoveBar::prompt(const std::vector<ContentHit> &moved, const std::vector<ContentHit> &hits, const std::optional<QString> &folderUid)
{
    m_moved = moved;
    fillFolderChoices(*m_folder, hits);
    m_folder->setCurrentIndex(folderUid ? std::max(0, m_folder->findData(*folderUid)) : -1);
    show();
    preview();
    m_folder->setFocus();
}

std::optional<QString> MoveBar::destination() const
{
    const QString text = m_folder->currentText();
    const int index = m_folder->itemText(m_folder->currentIndex()) == text ? m_folder->currentIndex() : m_folder->findText(text);
    return index < 0 ? std::nullopt : std::optional(m_folder->itemData(index).toString());
}

void MoveBar::ask(const QString &impact, bool mayMove)
{
    m_question->ask(tr("Move %1?").arg(titlesText(m_moved)), impact, mayMove ? tr("Move") : QString());
}

void MoveBar::preview()
{
    m_requests.restart();
    const auto folder = destination();
    if (isHidden())
        return;
    ask(folder ? tr("Checking whose access would change…") : tr("Choose the destination folder."), false);
    if (folder)
        fetchImpact([this](const QString &impact) { ask(m_impact = impact, true); });
}

/// The permissions may have changed while the question was open.
void MoveBar::confirm()
{
    fetchImpact([this](const QString &impact) {
        if (std::exchange(m_impact, impact) == impact)
            return run();
        ask(tr("Nothing was moved, because the result has changed. Check it again.") + u'\n' + impact, true);
    });
}

void MoveBar::fetchImpact(std::function<void(const QString &)> done)
{
    ContentMove move{destination().value_or(QString())};
    for (const ContentHit &each : m_moved)
        (isFolderHit(each) ? move.folders : move.dashboards).push_back(each.uid);
    const ApiCall call{.path = u"/api/content/move/preview"_s, .method = "POST", .body = jsonOf(move)};
    m_client.fetch<MovePreview>(call, m_requests.restart(), [this, done = std::move(done)](const Result<MovePreview> &found) {
        if (!isHidden())
            done(found
                     ? accessChangeText(*found)
                     : tr("The permissions of the new folder will apply. Who would gain access is unknown: %1").arg(found.error().detail));
    });
}

void MoveBar::keyPressEvent(QKeyEvent *event)
{
    event->matches(QKeySequence::Cancel) ? hide() : QWidget::keyPressEvent(event);
}

/// A dashboard is moved by fetching it and saving it with the fetched version, so a concurrent save is never overwritten.
void MoveBar::run()
{
    hide();
    const QString folder = destination().value_or(QString()), title = tr("Move %1 to %2").arg(titlesText(m_moved), m_folder->currentText());
    const auto failovers = std::make_shared<std::vector<WriteRequest>>();
    std::vector<WriteRequest> readings;
    for (const ContentHit &each : m_moved) {
        if (each.folderUid.value_or(QString()) == folder)
            continue;
        if (isFolderHit(each)) {
            const QString path = contentPath(each) + "/move"_L1;
            failovers->push_back({each.title, ApiCall::submit("POST", path, R"({"parentUid":)" + jsonText(folder) + '}')});
            continue;
        }
        readings.push_back({each.title, {.path = storedDashboardPath(each.uid)}, [failovers, each, folder](const ApiResponse &response) {
                                return readResponse<DashboardReport>(response.body.toStdString()).map([&](const DashboardReport &report) {
                                    const DashboardToSave save{report.dashboard, folder, false, tr("Moved to another folder")};
                                    failovers->push_back({each.title, ApiCall::submit("POST", u"/api/dashboards/db"_s, jsonOf(save))});
                                });
                            }});
    }
    const auto write = [this, failovers, title, count = readings.size()](const BatchResults &read) {
        if (read.size() == count)
            runBatch(m_client, m_jobs, this, title, *failovers, [this](const BatchResults &) { Q_EMIT done(); });
    };
    if (readings.empty())
        return write({});
    runBatch(m_client, m_jobs, this, tr("Read %1").arg(titlesText(m_moved)), readings, write);
}

} // namespace mdash::console

#include "moc_movebar.cpp"

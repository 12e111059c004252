#include "pages/dashboards/movebar.h"

#include "models/dashboardfolders.h"
#include "models/dashboardrows.h"
#include "models/dashboardtext.h"
#include "widgets/buttons.h"
#include "widgets/folderchoice.h"
#include "widgets/page.h"

#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

MoveBar::MoveBar(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_promptText(new QLabel(this)), m_folder(new QComboBox(this))
{
    m_promptText->setTextFormat(Qt::PlainText);
    m_promptText->setWordWrap(true);
    m_folder->setAccessibleName(tr("Destination folder"));
    auto *cancel = new QPushButton(tr("Cancel"), this);
    auto *go = needsPermission(changesCluster(new QPushButton(tr("Move"), this)), u"dashboards:write"_s);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_promptText, 1);
    for (QWidget *part : std::initializer_list<QWidget *>{m_folder, cancel, primary(go)})
        layout->addWidget(part);
    connect(cancel, &QPushButton::clicked, this, &QWidget::hide);
    connect(go, &QPushButton::clicked, this, &MoveBar::run);
    hide();
}

void MoveBar::prompt(const std::vector<ContentHit> &moved, const std::vector<ContentHit> &hits, const std::optional<QString> &folderUid)
{
    m_moved = moved;
    fillFolderChoices(*m_folder, hits);
    if (folderUid)
        m_folder->setCurrentIndex(std::max(0, m_folder->findData(*folderUid)));
    m_promptText->setText(tr("Move %1? The permissions of the new folder replace those of the old one.").arg(titlesText(moved)));
    show();
    m_folder->setFocus();
}

void MoveBar::keyPressEvent(QKeyEvent *event)
{
    event->matches(QKeySequence::Cancel) ? hide() : QWidget::keyPressEvent(event);
}

/// A dashboard is moved by fetching it and saving it with the fetched version, so a concurrent save is never overwritten.
void MoveBar::run()
{
    hide();
    const QString folder = m_folder->currentData().toString(),
                  title = tr("Move %1 to %2").arg(titlesText(m_moved), m_folder->currentText());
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

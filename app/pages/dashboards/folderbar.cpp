#include "pages/dashboards/folderbar.h"

#include "api/contentdetails.h"
#include "models/dashboardfolders.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/discardprompt.h"
#include "widgets/folderchoice.h"
#include "widgets/page.h"

#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QUuid>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

FolderBar::FolderBar(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_promptText(new QLabel(this)), m_title(new QLineEdit(this)),
      m_parent(new QComboBox(this)), m_cancel(new QPushButton(tr("Cancel"), this)), m_go(changesCluster(new QPushButton(this))),
      m_problem(new Banner(this))
{
    m_promptText->setTextFormat(Qt::PlainText);
    m_title->setAccessibleName(tr("Folder name"));
    m_title->setPlaceholderText(m_title->accessibleName());
    m_parent->setAccessibleName(tr("Parent folder"));
    auto *row = new QHBoxLayout;
    for (QWidget *part : std::initializer_list<QWidget *>{m_promptText, m_title, m_parent, m_cancel, primary(m_go)})
        row->addWidget(part, part == m_title ? 1 : 0);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addLayout(row);
    layout->addWidget(m_problem);
    connect(m_cancel, &QPushButton::clicked, this, [this] {
        if (!m_title->isModified() || confirmDiscard(*this, {m_title->text()}))
            hide();
    });
    connect(m_title, &QLineEdit::returnPressed, m_go, &QPushButton::click);
    connect(m_title, &QLineEdit::textChanged, this, [this](const QString &text) { m_go->setEnabled(!text.trimmed().isEmpty()); });
    connect(m_go, &QPushButton::clicked, this, &FolderBar::run);
    hide();
}

void FolderBar::promptForNew(const QString &parentUid, const std::vector<ContentHit> &hits)
{
    fillFolderChoices(*m_parent, hits);
    m_parent->setCurrentIndex(std::max(0, m_parent->findData(parentUid)));
    prompt({.uid = QUuid::createUuid().toString(QUuid::Id128).left(14), .type = u"dash-folder"_s}, tr("New folder"), tr("Create"));
}

void FolderBar::promptForRename(const ContentHit &folder)
{
    prompt(folder, tr("Rename %1 to").arg(folder.title.left(40)), tr("Rename"));
    m_problem->showMessage(State::Info, {},
                           tr("If it holds alert rules, their firing alerts resolve and fire again, and policies and silences that match "
                              "the old name in grafana_folder no longer apply."));
}

void FolderBar::prompt(const ContentHit &folder, const QString &promptText, const QString &actionText)
{
    m_folder = folder;
    m_promptText->setText(promptText);
    m_title->setText(folder.title);
    m_title->selectAll();
    m_parent->setVisible(folder.title.isEmpty());
    m_go->setText(actionText);
    m_go->setEnabled(!folder.title.isEmpty());
    m_title->setReadOnly(false);
    m_problem->clear();
    show();
    m_title->setFocus();
}

void FolderBar::keyPressEvent(QKeyEvent *event)
{
    event->matches(QKeySequence::Cancel) ? hide() : QWidget::keyPressEvent(event);
}

void FolderBar::run()
{
    const QString title = m_title->text().trimmed();
    m_title->setReadOnly(true);
    m_go->setEnabled(false);
    if (!m_folder.title.isEmpty())
        return rename(title);
    const CreateFolderRequest folder{m_folder.uid, title, m_parent->currentData().toString()};
    submit(tr("Create folder %1").arg(title),
           {.subject = title,
            .call = ApiCall::submit("POST", u"/api/folders"_s, jsonOf(folder)),
            .existenceCheck =
                ExistenceCheck{contentPath(m_folder), [](const ApiResponse &) { return true; }, ExistenceCheck::IfExists::Skip}});
}

void FolderBar::rename(const QString &title)
{
    m_client.fetch<FolderTitle>(
        {.path = contentPath(m_folder)}, this, [this, title, uid = m_folder.uid](const Result<FolderTitle> &stored) {
            if (uid != m_folder.uid || isHidden())
                return;
            if (!stored)
                return reject(stored.error().detail);
            if (std::exchange(m_folder.title, stored->title) != stored->title)
                return reject(tr("Someone else has renamed it to %1. Choose Rename again to replace that name.").arg(stored->title));
            submit(tr("Rename folder %1").arg(stored->title),
                   {.subject = stored->title,
                    .call = ApiCall::submit("PUT", contentPath(m_folder), jsonOf(FolderTitle{title, stored->version})),
                    .idempotency = WriteRequest::Idempotency::Idempotent});
        });
}

void FolderBar::submit(const QString &actionText, const WriteRequest &request)
{
    runBatch(m_client, m_jobs, this, actionText, {request}, [this, uid = m_folder.uid](const BatchResults &results) {
        const bool isDone = !results.empty() && results.front();
        if (uid == m_folder.uid && !results.empty())
            isDone ? hide() : reject(results.front().error().detail);
        if (isDone)
            Q_EMIT done(uid);
    });
}

void FolderBar::reject(const QString &message)
{
    m_problem->showMessage(State::Down, {}, message);
    m_go->setEnabled(true);
    m_title->setReadOnly(false);
    m_title->setFocus();
}

} // namespace mdash::console

#include "moc_folderbar.cpp"

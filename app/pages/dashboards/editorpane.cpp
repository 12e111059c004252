#include "pages/dashboards/editorpane.h"

#include "models/dashboardtext.h"
#include "models/offthread.h"
#include "models/texts.h"
#include "pages/dashboards/diffview.h"
#include "pages/dashboards/editortools.h"
#include "pages/dashboards/jsoneditor.h"
#include "pages/dashboards/mergepane.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/page.h"

#include <QDateTime>
#include <QLineEdit>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

ContentHit hitOfDraft(const DashboardDraft &draft)
{
    const StoredDashboard &stored = draft.newest();
    return {.uid = stored.uid, .title = stored.title, .type = u"dash-db"_s, .folderUid = stored.meta.folderUid};
}

QString newerVersionText(const DashboardMeta &meta)
{
    const qint64 age = QDateTime::fromString(meta.updated, Qt::ISODate).msecsTo(QDateTime::currentDateTimeUtc());
    return EditorPane::tr("%1 saved version %2, %3 ago. Choose Merge to add their changes to your draft.")
        .arg(meta.updatedBy, QString::number(meta.version), durationText(age));
}

} // namespace

EditorPane::EditorPane(ClusterClient &client, Jobs &jobs, const QString &draftsFolder, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_files(draftsFolder), m_phase(new Banner(this)), m_error(new Banner(this)),
      m_editor(new JsonEditor(nullptr)), m_tools(new EditorTools(*m_editor, this)), m_merge(new MergePane(this)), m_diff(new DiffView(this))
{
    m_editor->setParent(this); // set last, so that the editor follows its tools in the tab order
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(m_phase);
    layout->addWidget(m_tools);
    for (QWidget *part : std::initializer_list<QWidget *>{m_editor, m_merge, m_diff})
        layout->addWidget(part, 1);
    layout->addWidget(m_error);
    layout->addLayout(createButtons());
    m_editor->setAccessibleName(tr("Dashboard JSON"));
    m_pause.setSingleShot(true);
    m_pause.setInterval(400);
    connect(&m_files, &DraftFiles::found, this, &EditorPane::resume);
    connect(m_merge, &MergePane::conflictsChanged, this, &EditorPane::showPhase);
    connect(m_merge, &MergePane::failed, this, [this](const QString &message) { m_error->showMessage(State::Warning, {}, message); });
    connect(&m_pause, &QTimer::timeout, this, [this] { check(); });
    connect(m_editor, &JsonEditor::textChanged, &m_pause, qOverload<>(&QTimer::start));
    connect(m_editor, &JsonEditor::textChanged, this, [this] { setInvalid(false); });
    connect(m_editor, &JsonEditor::tooLong, this, [this] {
        m_error->showMessage(
            State::Warning, {},
            tr("The editor supports at most 2 MiB. To change a larger dashboard, export it, edit the file and import it."));
    });
    connect(m_error, &Banner::actionTriggered, this, [this] { m_editor->goToLine(m_editor->markedLine()); });
    connect(m_phase, &Banner::actionTriggered, m_editor, qOverload<>(&QWidget::setFocus)); // its button disappears
    connect(m_phase, &Banner::actionTriggered, this, &EditorPane::resolve);
    showDraft();
}

EditorPane::~EditorPane()
{
    for (const auto &[uid, draft] : m_drafts)
        draft->keep();
}

void EditorPane::resolve()
{
    m_compare->setChecked(false);
    check([this](DashboardDraft &draft) {
        if (draft.phase() == DashboardDraft::Phase::Deleted)
            draft.overwrite();
        else if (&draft == m_open)
            m_merge->begin(draft);
    });
}

QLayout *EditorPane::createButtons()
{
    m_message = new QLineEdit(this);
    m_message->setAccessibleName(tr("Version message"));
    m_message->setPlaceholderText(tr("Describe your changes"));
    m_message->setMaxLength(500);
    m_compare = new QPushButton(tr("Show changes"), this);
    m_compare->setCheckable(true);
    m_discard = new QPushButton(tr("Discard"), this);
    m_overwrite = needsPermission(changesCluster(new QPushButton(tr("Overwrite"), this)), u"dashboards:write"_s);
    m_save = needsPermission(changesCluster(new QPushButton(tr("Save"), this)), u"dashboards:write"_s);
    auto *row = new QHBoxLayout;
    row->addWidget(m_message, 1);
    for (QPushButton *button : {m_compare, destructive(m_discard), destructive(m_overwrite), primary(m_save)})
        row->addWidget(button);
    connect(m_message, &QLineEdit::textChanged, this, [this](const QString &text) {
        if (m_open)
            m_open->setMessage(text);
    });
    connect(m_message, &QLineEdit::returnPressed, m_save, &QPushButton::click);
    connect(m_compare, &QPushButton::toggled, this, [this](bool isOn) {
        if (isOn && m_open)
            m_diff->compare(m_open->newest().text, m_open->text().toStdString());
        showPart();
    });
    connect(m_overwrite, &QPushButton::clicked, this, [this] { check(&DashboardDraft::overwrite); });
    connect(m_discard, &QPushButton::clicked, this, [this] {
        if (m_open)
            m_open->takeNewest();
    });
    connect(m_save, &QPushButton::clicked, this, [this] { check(&DashboardDraft::save); });
    return row;
}

void EditorPane::focusText()
{
    m_editor->setFocus();
}

void EditorPane::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Save))
        m_save->click();
    else if (event->matches(QKeySequence::Cancel))
        m_editor->setFocus();
    else
        QWidget::keyPressEvent(event);
}

void EditorPane::open(const QString &uid)
{
    m_uid = uid;
    const auto found = m_drafts.find(uid);
    m_open = found == m_drafts.end() ? nullptr : found->second;
    showDraft();
    std::erase_if(m_drafts, [this](const auto &entry) {
        const bool isDropped = entry.second != m_open && !entry.second->hasUnsavedWork();
        if (isDropped)
            entry.second->deleteLater();
        return isDropped;
    });
}

void EditorPane::follow(const StoredDashboard &stored)
{
    if (m_open)
        return m_open->follow(stored);
    if (std::ssize(stored.text) > JsonEditor::maxTextLength)
        return Q_EMIT m_editor->tooLong();
    add(new DashboardDraft(m_client, m_jobs, m_files, stored, this));
}

void EditorPane::add(DashboardDraft *draft)
{
    if (DashboardDraft *replaced = std::exchange(m_drafts[draft->base().uid], draft))
        replaced->deleteLater();
    connect(draft, &DashboardDraft::changed, this, &EditorPane::showPhase);
    connect(draft, &DashboardDraft::changed, this, &EditorPane::draftsChanged);
    connect(draft, &DashboardDraft::saved, this, [this, draft] { Q_EMIT saved(hitOfDraft(*draft)); });
    if (draft->base().uid != m_uid)
        return;
    m_open = draft;
    showDraft();
}

void EditorPane::resume(const std::vector<SavedDraft> &drafts)
{
    std::vector<ContentHit> hits;
    for (const SavedDraft &kept : drafts) {
        if (const auto known = m_drafts.find(kept.uid); known != m_drafts.end() && known->second->hasUnsavedWork())
            continue;
        auto *draft = new DashboardDraft(m_client, m_jobs, m_files, kept, this);
        add(draft);
        hits.push_back(hitOfDraft(*draft));
    }
    Q_EMIT draftsChanged();
    if (!hits.empty())
        Q_EMIT resumed(hits);
}

std::vector<ContentHit> EditorPane::drafted() const
{
    std::vector<ContentHit> hits;
    for (const auto &[uid, draft] : m_drafts) {
        if (draft->hasUnsavedWork())
            hits.push_back(hitOfDraft(*draft));
    }
    return hits;
}

void EditorPane::showDraft()
{
    m_requests.restart();
    m_merge->end();
    m_compare->setChecked(false);
    m_editor->edit(m_open ? m_open->document() : nullptr);
    m_isInvalid = false;
    m_error->clear();
    m_pause.start();
    showPhase();
}

void EditorPane::showPhase()
{
    using Phase = DashboardDraft::Phase;
    const Phase phase = m_open ? m_open->phase() : Phase::Editing;
    const bool isReady = m_open && m_open->hasUnsavedWork() && phase != Phase::Saving && !m_merge->hasConflicts();
    for (QPushButton *button : {m_compare, m_discard, m_overwrite})
        button->setEnabled(isReady);
    m_overwrite->setVisible(phase == Phase::Outdated);
    m_save->setEnabled(isReady && !m_isInvalid && phase != Phase::Outdated);
    m_compare->setChecked(m_compare->isChecked() && isReady);
    showPart();
    if (const QString message = m_open ? m_open->message() : QString(); message != m_message->text())
        m_message->setText(message);
    if (!m_open)
        return m_phase->clear();
    const DashboardMeta &meta = m_open->newest().meta;
    switch (phase) {
    case Phase::Editing: return m_phase->clear();
    case Phase::Resumed:
        return m_phase->showMessage(State::Info, {},
                                    tr("This draft was recovered and is not saved yet. Last change: %1.").arg(timeText(m_open->typedAt())));
    case Phase::Merged: return m_phase->showMessage(State::Ok, {}, tr("Merged with version %1, and not saved yet.").arg(meta.version));
    case Phase::Saving: return m_phase->showMessage(State::Info, {}, tr("Saving…"));
    case Phase::Saved: return m_phase->showMessage(State::Ok, {}, tr("Saved as version %1.").arg(meta.version));
    case Phase::Failed: return m_phase->showMessage(State::Down, tr("Your draft is kept."), m_open->problem());
    case Phase::Deleted:
        return m_phase->showMessage(State::Warning, tr("Your draft is kept."), tr("The dashboard was deleted in the meantime."),
                                    tr("Create it again"));
    case Phase::Outdated:
        return m_phase->showMessage(State::Warning, tr("Your draft is kept."), newerVersionText(meta),
                                    m_merge->hasConflicts() ? QString() : tr("Merge"));
    }
}

void EditorPane::check(const std::function<void(DashboardDraft &)> &ifGood)
{
    m_pause.stop();
    if (!m_open)
        return;
    offThread(
        this, [text = m_open->text(), uid = m_open->newest().uid] { return problemOfDraft(text.toUtf8(), uid); },
        [this, ifGood, draft = QPointer(m_open), current = QPointer(m_requests.restart())](const std::optional<TextProblem> &problem) {
            if (DashboardDraft *checked = draft; !problem && ifGood && checked && checked->phase() != DashboardDraft::Phase::Saving)
                ifGood(*checked);
            if (!current)
                return;
            m_editor->markLine(problem ? problem->line : 0);
            setInvalid(problem.has_value());
            if (!problem)
                return m_error->clear();
            m_error->showMessage(State::Down, tr("Line %1:").arg(problem->line), problem->message, tr("Go to line"));
            if (ifGood)
                m_editor->goToLine(problem->line);
        });
}

void EditorPane::setInvalid(bool isInvalid)
{
    if (std::exchange(m_isInvalid, isInvalid) != isInvalid)
        showPhase();
}

void EditorPane::showPart()
{
    const bool isEditing = !m_merge->hasConflicts() && !m_compare->isChecked();
    m_merge->setVisible(m_merge->hasConflicts());
    m_diff->setVisible(!m_merge->hasConflicts() && m_compare->isChecked());
    m_tools->setVisible(isEditing);
    m_editor->setVisible(isEditing);
}

} // namespace mdash::console

#include "moc_editorpane.cpp"

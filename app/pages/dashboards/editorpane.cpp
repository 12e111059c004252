#include "pages/dashboards/editorpane.h"

#include "models/dashboardrows.h"
#include "models/dashboardtext.h"
#include "models/offthread.h"
#include "pages/dashboards/differenceview.h"
#include "pages/dashboards/jsoneditor.h"
#include "widgets/banner.h"
#include "widgets/icons.h"
#include "widgets/page.h"

#include <QGuiApplication>
#include <QLineEdit>
#include <QPushButton>
#include <QToolButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

EditorPane::EditorPane(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_phase(new Banner(this)), m_mistake(new Banner(this)),
      m_search(new QLineEdit(this)), m_editor(new JsonEditor(this)), m_difference(new DifferenceView(this)), m_message(new QLineEdit(this))
{
    auto *tools = new QHBoxLayout;
    tools->addWidget(m_search, 1);
    const auto addTool = [&](const QString &text, const QString &iconName, void (QPlainTextEdit::*run)()) {
        auto *button = new QToolButton(this);
        button->setIcon(icon(iconName));
        button->setText(text);
        button->setToolTip(text);
        connect(button, &QToolButton::clicked, m_editor, run);
        tools->addWidget(button);
    };
    addTool(tr("Undo"), u"undo-2"_s, &QPlainTextEdit::undo);
    addTool(tr("Redo"), u"redo-2"_s, &QPlainTextEdit::redo);
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(m_phase);
    layout->addLayout(tools);
    layout->addWidget(m_editor, 1);
    layout->addWidget(m_difference, 1);
    layout->addWidget(m_mistake);
    layout->addLayout(makeButtons());
    m_editor->setAccessibleName(tr("JSON of the dashboard"));
    m_difference->hide();
    m_pause.setSingleShot(true);
    m_pause.setInterval(400);
    connectSearch();
    connect(&m_pause, &QTimer::timeout, this, [this] { check(); });
    connect(m_editor, &JsonEditor::textChanged, &m_pause, qOverload<>(&QTimer::start));
    connect(m_editor, &JsonEditor::tooLong, this, [this] {
        m_mistake->say(State::Warning, {}, tr("The editor takes at most 2 MiB. Export a longer dashboard, and import its file."));
    });
    connect(m_mistake, &Banner::acted, this, [this] { m_editor->goToLine(m_editor->markedLine()); });
    connect(m_phase, &Banner::acted, this, [this] { check(&DashboardDraft::overwrite); });
    showDraft();
}

QLayout *EditorPane::makeButtons()
{
    m_message->setAccessibleName(tr("Message of the version"));
    m_message->setPlaceholderText(tr("What you changed, and why"));
    m_message->setMaxLength(500);
    m_compare = new QPushButton(tr("Difference"), this);
    m_compare->setCheckable(true);
    m_discard = new QPushButton(tr("Discard"), this);
    m_save = changesCluster(new QPushButton(tr("Save"), this));
    auto *row = new QHBoxLayout;
    row->addWidget(m_message, 1);
    for (QPushButton *button : {m_compare, m_discard, m_save})
        row->addWidget(button);
    connect(m_message, &QLineEdit::textChanged, this, [this](const QString &text) {
        if (m_open)
            m_open->message = text;
    });
    connect(m_message, &QLineEdit::returnPressed, m_save, &QPushButton::click);
    connect(m_compare, &QPushButton::toggled, this, &EditorPane::showDifference);
    connect(m_discard, &QPushButton::clicked, this, [this] {
        if (m_open)
            m_open->takeNewest();
    });
    connect(m_save, &QPushButton::clicked, this, [this] { check(&DashboardDraft::save); });
    return row;
}

void EditorPane::connectSearch()
{
    m_search->setAccessibleName(tr("Find in the JSON"));
    m_search->setPlaceholderText(tr("Find: Enter for the next, Shift+Enter for the previous"));
    m_search->addAction(icon(u"search"_s), QLineEdit::LeadingPosition);
    QAction *none = m_search->addAction(icon(u"triangle-alert"_s), QLineEdit::TrailingPosition);
    none->setText(tr("Not found"));
    none->setVisible(false);
    connect(m_search, &QLineEdit::textChanged, none, [none] { none->setVisible(false); });
    connect(m_search, &QLineEdit::returnPressed, this, [this, none] {
        none->setVisible(!m_editor->seek(m_search->text(), QGuiApplication::keyboardModifiers().testFlag(Qt::ShiftModifier)));
    });
    connect(m_editor, &JsonEditor::searchWanted, this, [this] { m_search->setFocus(Qt::ShortcutFocusReason); });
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
    const auto found = m_drafts.find(uid);
    m_open = found == m_drafts.end() ? nullptr : found->second;
    showDraft();
    std::erase_if(m_drafts, [this](const auto &entry) {
        const bool isDropped = entry.second != m_open && !entry.second->isPrecious();
        if (isDropped)
            entry.second->deleteLater();
        return isDropped;
    });
}

void EditorPane::follow(const StoredDashboard &stored)
{
    if (m_open)
        return m_open->follow(stored);
    if (std::ssize(stored.text) > JsonEditor::longestText)
        return Q_EMIT m_editor->tooLong();
    auto *draft = new DashboardDraft(m_client, m_jobs, stored, this);
    m_drafts[stored.uid] = m_open = draft;
    connect(draft, &DashboardDraft::changed, this, &EditorPane::showPhase);
    connect(draft, &DashboardDraft::changed, this, &EditorPane::draftsChanged);
    connect(draft, &DashboardDraft::saved, this, &EditorPane::saved);
    showDraft();
}

std::vector<ContentHit> EditorPane::drafted() const
{
    std::vector<ContentHit> hits;
    for (const auto &[uid, draft] : m_drafts) {
        if (draft->isPrecious())
            hits.push_back({.uid = uid, .title = draft->newest().title, .type = u"dash-db"_s, .folderUid = draft->newest().meta.folderUid});
    }
    return hits;
}

void EditorPane::showDraft()
{
    ++m_question;
    m_editor->edit(m_open ? m_open->document() : nullptr);
    m_mistake->clear();
    m_pause.start();
    showPhase();
}

void EditorPane::showPhase()
{
    using Phase = DashboardDraft::Phase;
    const Phase phase = m_open ? m_open->phase() : Phase::Editing;
    const bool isReady = m_open && m_open->isPrecious() && phase != Phase::Saving;
    for (QPushButton *button : {m_compare, m_discard, m_save})
        button->setEnabled(isReady);
    m_compare->setChecked(m_compare->isChecked() && isReady);
    if (const QString message = m_open ? m_open->message : QString(); message != m_message->text())
        m_message->setText(message);
    if (!m_open)
        return m_phase->clear();
    const DashboardMeta &meta = m_open->newest().meta;
    switch (phase) {
    case Phase::Editing: return m_phase->clear();
    case Phase::Saving: return m_phase->say(State::Info, {}, tr("Saving"));
    case Phase::Saved: return m_phase->say(State::Ok, {}, tr("Saved as version %1.").arg(meta.version));
    case Phase::Failed: return m_phase->say(State::Down, tr("Your text stays here."), m_open->problem());
    case Phase::Deleted:
        return m_phase->say(State::Warning, tr("Your text stays here."), tr("The dashboard was deleted meanwhile."), tr("Create it again"));
    case Phase::Overtaken:
        return m_phase->say(State::Warning, tr("Your text stays here."),
                            tr("%1 saved version %2 at %3. Difference shows what overwriting it would change.")
                                .arg(meta.updatedBy, QString::number(meta.version), isoTimeText(meta.updated)),
                            tr("Overwrite"));
    }
}

void EditorPane::check(const std::function<void(DashboardDraft &)> &ifGood)
{
    m_pause.stop();
    if (!m_open)
        return;
    offThread(
        this, [text = m_open->text(), uid = m_open->newest().uid] { return problemOfDraft(text.toUtf8(), uid); },
        [this, ifGood, draft = QPointer(m_open), question = ++m_question](const std::optional<TextProblem> &problem) {
            if (DashboardDraft *checked = draft; !problem && ifGood && checked && checked->phase() != DashboardDraft::Phase::Saving)
                ifGood(*checked);
            if (question != m_question)
                return;
            m_editor->markLine(problem ? problem->line : 0);
            if (!problem)
                return m_mistake->clear();
            m_mistake->say(State::Down, tr("Line %1:").arg(problem->line), problem->sentence, tr("Go there"));
            if (ifGood)
                m_editor->goToLine(problem->line);
        });
}

void EditorPane::showDifference()
{
    m_difference->setVisible(m_compare->isChecked());
    m_editor->setVisible(!m_compare->isChecked());
    if (m_open && m_compare->isChecked())
        m_difference->compare(m_open->newest().text, m_open->text().toStdString());
}

} // namespace mdash::console

#include "moc_editorpane.cpp"

#include "pages/alerting/routing/routingeditor.h"

#include "pages/alerting/common/alertingnotice.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "widgets/buttons.h"
#include "widgets/discardprompt.h"
#include "widgets/formcheck.h"
#include "widgets/icons.h"
#include "widgets/page.h"

#include <QAction>
#include <QApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QShortcut>
#include <QToolButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// Undo and redo are the same operation: both swap the draft with the stored copy.
class DraftStep final : public QUndoCommand
{
public:
    DraftStep(JsonTree &draft, JsonTree next, const QWidget *typedIn) : m_draft(draft), m_other(std::move(next)), m_typedIn(typedIn) {}

    void undo() override { std::swap(m_draft, m_other); }
    void redo() override { std::swap(m_draft, m_other); }
    [[nodiscard]] int id() const override { return 1; }
    bool mergeWith(const QUndoCommand *next) override { return m_typedIn && m_typedIn == static_cast<const DraftStep *>(next)->m_typedIn; }

private:
    JsonTree &m_draft;
    JsonTree m_other;
    QPointer<const QWidget> m_typedIn;
};

/// Returns the widgets in @p part that accept Tab focus, in layout order.
QList<QWidget *> fieldsInOrder(QWidget &part)
{
    const QLayout *layout = part.layout();
    if (!layout)
        return part.focusPolicy() & Qt::TabFocus ? QList<QWidget *>{&part} : QList<QWidget *>();
    QList<QWidget *> all;
    for (int i = 0; const QLayoutItem *item = layout->itemAt(i); ++i) {
        if (QWidget *each = item->widget(); each && each->isVisibleTo(&part))
            all += fieldsInOrder(*each);
    }
    return all;
}

} // namespace

RoutingEditor::RoutingEditor(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Card({}, parent), m_client(client), m_jobs(jobs), m_title(alertingHeading({}, this)), m_notice(new AlertingNotice(this)),
      m_area(new QScrollArea(this))
{
    m_steps.setUndoLimit(200);
    m_area->setWidgetResizable(true);
    m_area->setFrameShape(QFrame::NoFrame);
    m_area->setFocusPolicy(Qt::NoFocus);
    m_area->setBackgroundRole(QPalette::Base);
    QVBoxLayout *layout = &body();
    layout->addLayout(createHead());
    layout->addWidget(m_area, 1);
    layout->addWidget(m_notice);
    QLayout *buttons = createButtons();
    layout->addWidget(m_check->hint());
    layout->addLayout(buttons);
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *, QWidget *now) {
        if (now && isAncestorOf(now))
            now->installEventFilter(this);
    });
    hide();
}

QLayout *RoutingEditor::createHead()
{
    auto *head = new QHBoxLayout;
    head->addWidget(m_title, 1);
    for (const bool isUndo : {true, false}) {
        QAction *action = addAction(icon(isUndo ? u"undo-2"_s : u"redo-2"_s), isUndo ? tr("Undo") : tr("Redo"), this,
                                    [this, isUndo] { step(isUndo ? &QUndoStack::undo : &QUndoStack::redo); });
        action->setShortcuts(isUndo ? QKeySequence::Undo : QKeySequence::Redo);
        action->setEnabled(false);
        connect(&m_steps, isUndo ? &QUndoStack::canUndoChanged : &QUndoStack::canRedoChanged, action, &QAction::setEnabled);
        auto *button = new QToolButton(this);
        button->setDefaultAction(action);
        head->addWidget(button);
    }
    return head;
}

QLayout *RoutingEditor::createButtons()
{
    auto *discard = new QPushButton(tr("Cancel"), this);
    auto *store = changesCluster(new QPushButton(tr("Save"), this));
    m_check = new FormCheck(*store, [this] {
        const auto *form = qobject_cast<RoutingForm *>(m_area->widget());
        return form ? form->problem(draft()) : QString();
    });
    connect(store, &QPushButton::clicked, this, &RoutingEditor::save);
    connect(discard, &QPushButton::clicked, this, &RoutingEditor::leave);
    submitByKeys(*this, *store);
    new QShortcut(Qt::Key_Escape, this, this, &RoutingEditor::leave, Qt::WidgetWithChildrenShortcut);
    return buttonRow(store, discard);
}

QString RoutingEditor::unsavedDraft() const
{
    if (m_steps.isClean())
        return {};
    const QString name = routingNameOf(draft());
    return name.isEmpty() ? m_title->text() : u"%1: %2"_s.arg(m_title->text(), name);
}

/// Keeps the fields from handling the undo and redo shortcuts themselves.
bool RoutingEditor::eventFilter(QObject *, QEvent *event)
{
    const auto *key = event->type() == QEvent::ShortcutOverride ? static_cast<const QKeyEvent *>(event) : nullptr;
    return key && (key->matches(QKeySequence::Undo) || key->matches(QKeySequence::Redo));
}

bool RoutingEditor::open(const QString &title, const RoutingChange &change, Fill fill)
{
    if (m_isSaving || !m_steps.isClean()) {
        m_notice->showMessage(State::Info, tr("Save or cancel the open draft first."));
        return false;
    }
    if (isHidden())
        m_cameFrom = window()->focusWidget();
    m_steps.clear();
    m_change = change;
    m_fill = std::move(fill);
    m_title->setText(title);
    m_notice->hide();
    show();
    refill();
    m_area->verticalScrollBar()->setValue(0);
    focusForm();
    Q_EMIT draftChanged();
    return true;
}

QList<QWidget *> RoutingEditor::fields() const
{
    QWidget *form = m_area->widget();
    return form ? fieldsInOrder(*form) : QList<QWidget *>();
}

void RoutingEditor::focusForm()
{
    if (QWidget *first = fields().value(0))
        first->setFocus();
}

void RoutingEditor::refill()
{
    const qsizetype focused = fields().indexOf(window()->focusWidget());
    const int scrolled = m_area->verticalScrollBar()->value();
    if (QWidget *previous = m_area->takeWidget())
        previous->deleteLater(); // the caller may be one of its fields
    auto *form = new RoutingForm;
    m_fill(*form, draft());
    connect(form, &RoutingForm::edited, this, &RoutingEditor::record);
    connect(form, &RoutingForm::reshaped, this, &RoutingEditor::reshape);
    connect(form, &RoutingForm::edited, m_check, &FormCheck::run);
    m_area->setWidget(form);
    m_check->run();
    m_area->verticalScrollBar()->setValue(scrolled);
    const QList<QWidget *> all = fields();
    QWidget *before = findChildren<QToolButton *>(Qt::FindDirectChildrenOnly).value(1);
    for (QWidget *field : all)
        setTabOrder(std::exchange(before, field), field);
    if (QWidget *field = all.value(std::min(focused, all.size() - 1)))
        field->setFocus();
}

void RoutingEditor::record(const RoutingForm::Edit &edit, const QWidget *typedIn)
{
    JsonTree next = draft();
    edit(next);
    if (m_isSaving || next == draft())
        return;
    m_steps.push(new DraftStep(m_change.after, std::move(next), typedIn));
    Q_EMIT draftChanged();
}

void RoutingEditor::reshape(const RoutingForm::Edit &edit)
{
    record(edit, nullptr);
    refill();
}

void RoutingEditor::step(void (QUndoStack::*how)())
{
    if (m_isSaving)
        return;
    m_notice->hide();
    (m_steps.*how)();
    Q_EMIT draftChanged();
    refill();
}

void RoutingEditor::setSaving(bool isSaving)
{
    m_isSaving = isSaving;
    m_area->setEnabled(!isSaving); // input during the save would be lost if it succeeds
    Q_EMIT draftChanged();
}

void RoutingEditor::save()
{
    if (m_isSaving || !m_check->run())
        return;
    const QString name = routingNameOf(draft());
    m_notice->showMessage(State::Info, tr("Saving…"));
    setSaving(true);
    const QString title = name.isEmpty() ? tr("Save policies") : tr("Save %1").arg(name);
    saveRouting(m_client, m_jobs, this, title, {m_change}, [this, name](const Result<void> &result, const auto &conflict) {
        setSaving(false);
        if (result) {
            Q_EMIT saved(m_change.kind, name);
            end();
        } else if (!conflict) {
            m_notice->showMessage(State::Down, result.error().detail);
        } else if (const QString fixed = routingReadOnlyReason(conflict->stored); !fixed.isEmpty()) {
            m_notice->showMessage(State::Down, conflict->message + u' ' + fixed);
        } else {
            m_notice->confirm(conflict->message, tr("Overwrite"), [this, stored = conflict->stored] {
                m_change.before = stored;
                save();
            });
        }
    });
}

void RoutingEditor::leave()
{
    if (!m_isSaving && confirmDiscard(*this, {unsavedDraft()}))
        end();
}

/// Clears the undo stack, the draft and the form, because all of them can contain typed secrets.
void RoutingEditor::end()
{
    m_steps.clear();
    m_change.before = m_change.after = {};
    if (QWidget *form = m_area->takeWidget())
        form->deleteLater();
    hide();
    if (QWidget *previous = m_cameFrom.data())
        previous->setFocus();
    Q_EMIT draftChanged();
}

} // namespace mdash::console

#include "moc_routingeditor.cpp"

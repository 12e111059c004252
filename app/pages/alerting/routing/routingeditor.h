#pragma once

#include "pages/alerting/routing/routingform.h"
#include "pages/alerting/routing/routingsave.h"
#include "widgets/card.h"

#include <QUndoStack>

class QLabel;
class QScrollArea;

namespace mdash::console {

class AlertingNotice;
class FormCheck;

/// Edits one part of the routing document at a time, with undo and redo. Hidden while there is no draft. The draft is kept until it is
/// saved or discarded.
class RoutingEditor final : public Card
{
    Q_OBJECT

public:
    using Fill = std::function<void(RoutingForm &, const JsonTree &draft)>;
    RoutingEditor(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// Starts a draft from `change.after`. Shows a notice and returns false if another draft has unsaved changes.
    bool open(const QString &title, const RoutingChange &change, Fill fill);
    [[nodiscard]] bool edits(RoutingKind kind) const { return !isHidden() && m_change.kind == kind; }
    /// Describes the unsaved draft for Page::unsavedChanges(). Empty if there are no changes.
    [[nodiscard]] QString unsavedDraft() const;
    [[nodiscard]] bool isSaving() const { return m_isSaving; }
    [[nodiscard]] const JsonTree &draft() const { return m_change.after; }
    /// Applies @p edit as one undo step and rebuilds the form.
    void reshape(const RoutingForm::Edit &edit);
    /// Rebuilds the form.
    void refill();
    void focusForm();

Q_SIGNALS:
    /// Also emitted when the editor opens or closes.
    void draftChanged();
    /// Emitted just before the editor closes.
    void saved(mdash::console::RoutingKind kind, const QString &name);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    [[nodiscard]] QLayout *createHead();
    [[nodiscard]] QLayout *createButtons();
    [[nodiscard]] QList<QWidget *> fields() const;
    void record(const RoutingForm::Edit &edit, const QWidget *typedIn);
    void step(void (QUndoStack::*how)());
    void save();
    void setSaving(bool isSaving);
    void leave();
    void end();

    ClusterClient &m_client;
    Jobs &m_jobs;
    QLabel *m_title;
    AlertingNotice *m_notice;
    QScrollArea *m_area;
    FormCheck *m_check = nullptr;
    QUndoStack m_steps;
    RoutingChange m_change;
    Fill m_fill;
    QPointer<QWidget> m_cameFrom; // had the focus before the editor opened
    bool m_isSaving = false;
};

} // namespace mdash::console

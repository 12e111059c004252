#pragma once

#include "pages/dashboards/jsonoutline.h"

#include <QTimer>
#include <QWidget>

class QComboBox;
class QHBoxLayout;
class QLabel;
class QLineEdit;

namespace mdash::console {

class JsonEditor;

/// Finds the way in the JSON of a dashboard: search, its panels, folds, and what the member at the cursor means.
class EditorTools final : public QWidget
{
    Q_OBJECT

public:
    EditorTools(JsonEditor &editor, QWidget *parent);

    /// By its id, else by its title; as soon as there is a text.
    void goToPanel(qint64 id, const QString &title);

Q_SIGNALS:
    void previewWanted(qint64 id, const QString &title);

private:
    void makeSearch();
    void addTool(QHBoxLayout &row, const QString &text, const QString &iconName, const QKeySequence &keys, std::function<void()> run);
    /// Calls @p then unless text or cursor have changed meanwhile.
    void look(const std::function<void(const CursorPlace &)> &then = {});
    void showPanels(const std::vector<PanelPlace> &panels);
    void offerChoices(const CursorPlace &place);
    [[nodiscard]] int panelAtCursor() const;

    JsonEditor &m_editor;
    QLineEdit *m_search;
    QComboBox *m_choice;
    QLabel *m_hint;
    std::vector<PanelPlace> m_panels;
    std::optional<PanelPlace> m_wanted;
    QTimer m_pause;
};

} // namespace mdash::console

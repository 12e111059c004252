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

/// Navigation tools for dashboard JSON: search, panel list, folding, and a hint for the field at the cursor.
class EditorTools final : public QWidget
{
    Q_OBJECT

public:
    EditorTools(JsonEditor &editor, QWidget *parent);

    /// Goes to the panel with @p id, or else the one with @p title, as soon as the editor has a text.
    void goToPanel(qint64 id, const QString &title);

Q_SIGNALS:
    void previewRequested(qint64 id, const QString &title);

private:
    void createSearch();
    void addTool(QHBoxLayout &row, const QString &text, const QString &iconName, const QKeySequence &keys, std::function<void()> run);
    /// Calls @p then unless the text or the cursor changes in the meantime.
    void locateCursor(const std::function<void(const CursorContext &)> &then = {});
    void showPanels(const std::vector<PanelPosition> &panels);
    void showChoices(const CursorContext &place);
    [[nodiscard]] int panelAtCursor() const;

    JsonEditor &m_editor;
    QLineEdit *m_search;
    QComboBox *m_choice;
    QLabel *m_hint;
    std::vector<PanelPosition> m_panels;
    std::optional<PanelPosition> m_pendingSelection;
    QTimer m_pause;
};

} // namespace mdash::console

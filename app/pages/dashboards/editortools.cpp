#include "pages/dashboards/editortools.h"

#include "models/offthread.h"
#include "models/texts.h"
#include "pages/dashboards/jsoneditor.h"
#include "pages/dashboards/schemahints.h"
#include "widgets/icons.h"

#include <QComboBox>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QTextBlock>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

EditorTools::EditorTools(JsonEditor &editor, QWidget *parent)
    : QWidget(parent), m_editor(editor), m_search(new QLineEdit(this)), m_choice(new QComboBox(this)), m_hint(new QLabel(this))
{
    createSearch();
    m_choice->setAccessibleName(tr("Go to a panel"));
    m_choice->setPlaceholderText(m_choice->accessibleName());
    m_choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_choice->setMinimumContentsLength(16);
    m_hint->setTextFormat(Qt::PlainText);
    m_hint->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto *row = new QHBoxLayout;
    row->addWidget(m_search, 1);
    row->addWidget(m_choice);
    addTool(*row, tr("Show the panel in the preview"), u"eye"_s, Qt::CTRL | Qt::Key_G, [this] {
        locateCursor([this](const CursorContext &) {
            const int number = panelAtCursor();
            const PanelPosition panel = number < 0 ? PanelPosition() : m_panels.at(static_cast<std::size_t>(number));
            Q_EMIT previewRequested(panel.id, panel.title);
        });
    });
    addTool(*row, tr("Suggest names or values"), u"puzzle"_s, Qt::CTRL | Qt::Key_Space,
            [this] { locateCursor(std::bind_front(&EditorTools::showChoices, this)); });
    addTool(*row, tr("Fold or unfold here"), u"chevron-down"_s, Qt::CTRL | Qt::Key_M, [this] { m_editor.toggleFold(); });
    addTool(*row, tr("Fold all panels, or unfold all"), u"layers"_s, Qt::CTRL | Qt::SHIFT | Qt::Key_M, [this] {
        locateCursor([this](const CursorContext &) {
            std::vector<qsizetype> begins;
            std::ranges::transform(m_panels, std::back_inserter(begins), &PanelPosition::begin);
            m_editor.toggleFolds(begins);
        });
    });
    addTool(*row, tr("Undo"), u"undo-2"_s, {}, [this] { m_editor.undo(); });
    addTool(*row, tr("Redo"), u"redo-2"_s, {}, [this] { m_editor.redo(); });
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addLayout(row);
    layout->addWidget(m_hint);
    m_pause.setSingleShot(true);
    m_pause.setInterval(200);
    connect(&m_pause, &QTimer::timeout, this, [this] { locateCursor(); });
    for (const auto changed : {&QPlainTextEdit::cursorPositionChanged, &QPlainTextEdit::textChanged})
        connect(&editor, changed, &m_pause, qOverload<>(&QTimer::start));
    connect(m_choice, &QComboBox::activated, this, [this](int number) {
        m_editor.goToPosition(m_panels.at(static_cast<std::size_t>(number)).begin);
        m_choice->setFocus(); // so that the arrow keys keep selecting panels
    });
}

void EditorTools::createSearch()
{
    m_search->setAccessibleName(tr("Find in the JSON"));
    m_search->setPlaceholderText(tr("Find (Enter: next, Shift+Enter: previous)"));
    m_search->addAction(icon(u"search"_s), QLineEdit::LeadingPosition);
    QAction *none = m_search->addAction(icon(u"triangle-alert"_s), QLineEdit::TrailingPosition);
    none->setText(tr("Not found"));
    none->setVisible(false);
    connect(m_search, &QLineEdit::textChanged, none, [none] { none->setVisible(false); });
    connect(m_search, &QLineEdit::returnPressed, this, [this, none] {
        none->setVisible(!m_editor.findText(m_search->text(), QGuiApplication::keyboardModifiers().testFlag(Qt::ShiftModifier)));
    });
    connect(&m_editor, &JsonEditor::searchRequested, this, [this] { m_search->setFocus(Qt::ShortcutFocusReason); });
}

void EditorTools::addTool(QHBoxLayout &row, const QString &text, const QString &iconName, const QKeySequence &keys,
                          std::function<void()> run)
{
    auto *action = new QAction(icon(iconName), text, this);
    action->setShortcut(keys);
    action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    action->setToolTip(keys.isEmpty() ? text : tr("%1 (%2)").arg(text, keys.toString(QKeySequence::NativeText)));
    connect(action, &QAction::triggered, this, std::move(run));
    m_editor.addAction(action);
    auto *button = new QToolButton(this);
    button->setDefaultAction(action);
    row.addWidget(button);
}

void EditorTools::goToPanel(qint64 id, const QString &title)
{
    m_pendingSelection = PanelPosition{id, title};
    locateCursor();
}

void EditorTools::locateCursor(const std::function<void(const CursorContext &)> &then)
{
    m_pause.stop();
    const QString text = m_editor.document()->toRawText();
    const int position = m_editor.textCursor().position();
    const auto take = [this, then, text, position](const std::pair<CursorContext, std::vector<PanelPosition>> &found) {
        if (position != m_editor.textCursor().position() || text != m_editor.document()->toRawText())
            return m_pause.start();
        const QStringList &path = found.first.path;
        m_hint->setText(u"%1   %2"_s.arg(path.mid(std::max<qsizetype>(0, path.size() - 5)).join(u" › "_s), schemaHintFor(path)).trimmed());
        m_hint->setToolTip(plainTip(m_hint->text()));
        m_editor.setAccessibleDescription(m_hint->text());
        showPanels(found.second);
        if (then)
            then(found.first);
    };
    offThread(this, [text, position] { return std::pair(cursorContextAt(text, position), panelPositionsIn(text)); }, take);
}

void EditorTools::showPanels(const std::vector<PanelPosition> &panels)
{
    if (!std::ranges::equal(panels, m_panels, {}, &PanelPosition::title, &PanelPosition::title)) {
        m_choice->clear();
        for (const PanelPosition &panel : panels)
            m_choice->addItem(panel.title.isEmpty() ? tr("Panel %1").arg(panel.id) : panel.title.left(100));
    }
    m_panels = panels;
    if (const auto wanted = m_editor.isReadOnly() ? std::nullopt : std::exchange(m_pendingSelection, std::nullopt)) {
        auto found = std::ranges::find(panels, wanted->id, &PanelPosition::id);
        if (found == panels.end())
            found = std::ranges::find(panels, wanted->title, &PanelPosition::title);
        if (found != panels.end())
            m_editor.goToPosition(found->begin);
    }
    m_choice->setCurrentIndex(panelAtCursor());
}

/// Returns the index of the innermost panel that overlaps the cursor's line, or -1.
int EditorTools::panelAtCursor() const
{
    const QTextBlock line = m_editor.textCursor().block();
    const auto found = std::find_if(m_panels.rbegin(), m_panels.rend(), [&line](const PanelPosition &panel) {
        return panel.begin < line.position() + line.length() && panel.end > line.position();
    });
    return static_cast<int>(m_panels.rend() - found) - 1;
}

void EditorTools::showChoices(const CursorContext &place)
{
    if (m_editor.isReadOnly())
        return;
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    QTextCursor word(m_editor.document());
    word.setPosition(static_cast<int>(place.begin));
    word.setPosition(static_cast<int>(place.end), QTextCursor::KeepAnchor);
    const bool needsColon = place.isName && m_editor.document()->characterAt(word.position()) != u':';
    for (const QString &choice : schemaChoicesAt(place)) {
        menu->addAction(choice, this, [this, word, json = needsColon ? QString(choice + u": "_s) : choice]() mutable {
            word.insertText(json);
            m_editor.setTextCursor(word);
            m_editor.setFocus();
        });
    }
    if (menu->isEmpty())
        menu->addAction(tr("No suggestions"))->setEnabled(false);
    menu->popup(m_editor.viewport()->mapToGlobal(m_editor.cursorRect().bottomLeft()));
    menu->setActiveAction(menu->actions().first());
}

} // namespace mdash::console

#include "moc_editortools.cpp"

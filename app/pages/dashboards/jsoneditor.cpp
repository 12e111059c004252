#include "pages/dashboards/jsoneditor.h"

#include "pages/dashboards/jsonfolds.h"
#include "widgets/colours.h"
#include "widgets/icons.h"
#include "widgets/jsoncolours.h"

#include <QFontDatabase>
#include <QMimeData>
#include <QPainter>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

JsonEditor::JsonEditor(QWidget *parent)
    : QPlainTextEdit(parent), m_gutter(new QWidget(this)), m_nothing(createDocument({}, this)), m_colours(new JsonColours(this))
{
    setFont(QFont(QFontDatabase::systemFont(QFontDatabase::FixedFont).family()));
    setLineWrapMode(NoWrap);
    setTabChangesFocus(true);
    setAcceptDrops(false);
    m_gutter->installEventFilter(this);
    connect(this, &QPlainTextEdit::blockCountChanged, this, &JsonEditor::placeGutter);
    connect(this, &QPlainTextEdit::updateRequest, m_gutter, qOverload<>(&QWidget::update));
    connect(this, &QPlainTextEdit::cursorPositionChanged, this, [this] {
        if (!textCursor().block().isVisible()) {
            unfold(*document(), textCursor().block());
            showFolds();
        }
    });
    edit(nullptr);
}

QTextDocument *JsonEditor::createDocument(const QString &text, QObject *owner)
{
    auto *created = new QTextDocument(text, owner);
    created->setDocumentLayout(new QPlainTextDocumentLayout(created));
    created->clearUndoRedoStacks();
    created->setModified(false);
    return created;
}

void JsonEditor::edit(QTextDocument *text)
{
    constexpr int maxHighlightedLength = 100'000; // the whole document is highlighted at once
    setReadOnly(!text);
    QTextDocument *shown = text ? text : m_nothing;
    if (shown == document())
        return;
    markLine(0);
    shown->setDefaultFont(font());
    setDocument(shown);
    m_colours->setDocument(shown->characterCount() <= maxHighlightedLength ? shown : nullptr);
    placeGutter();
}

void JsonEditor::markLine(int line)
{
    m_marked = std::min(line, blockCount());
    QList<QTextEdit::ExtraSelection> marks;
    if (m_marked > 0) {
        QTextCharFormat format;
        format.setBackground(stateColours(palette(), State::Down).background);
        format.setProperty(QTextFormat::FullWidthSelection, true);
        marks.append({QTextCursor(document()->findBlockByNumber(m_marked - 1)), format});
    }
    setExtraSelections(marks);
    m_gutter->update();
}

void JsonEditor::goToLine(int line)
{
    goToPosition(document()->findBlockByNumber(std::clamp(line, 1, blockCount()) - 1).position());
}

void JsonEditor::goToPosition(qsizetype position)
{
    QTextCursor cursor(document());
    cursor.setPosition(std::min(static_cast<int>(position), document()->characterCount() - 1));
    setTextCursor(cursor);
    centerCursor();
    setFocus();
}

void JsonEditor::toggleFold()
{
    const QTextBlock line = textCursor().block();
    toggleFoldAt(isFolded(line) ? line : foldHeadOf(line));
}

void JsonEditor::toggleFoldAt(const QTextBlock &head)
{
    if (isFolded(head))
        unfold(*document(), head);
    else
        fold(*document(), head);
    showFolds();
}

void JsonEditor::toggleFolds(const std::vector<qsizetype> &positions)
{
    if (!unfoldAll(*document())) {
        for (const qsizetype position : positions)
            fold(*document(), document()->findBlock(static_cast<int>(position)));
    }
    showFolds();
    ensureCursorVisible();
}

/// Moves the cursor out of hidden lines and repaints.
void JsonEditor::showFolds()
{
    QTextBlock line = textCursor().block();
    while (!line.isVisible() && line.previous().isValid())
        line = line.previous();
    if (line != textCursor().block()) {
        QTextCursor cursor(line);
        cursor.movePosition(QTextCursor::EndOfBlock);
        setTextCursor(cursor);
    }
    Q_EMIT document()->documentLayout()->documentSizeChanged(document()->documentLayout()->documentSize()); // updates the scroll bar
    viewport()->update();
    m_gutter->update();
}

bool JsonEditor::findText(const QString &words, bool isBackwards)
{
    const QTextDocument::FindFlags flags = isBackwards ? QTextDocument::FindBackward : QTextDocument::FindFlags();
    QTextCursor found = document()->find(words, textCursor(), flags);
    if (found.isNull())
        found = document()->find(words, isBackwards ? document()->characterCount() - 1 : 0, flags);
    if (!found.isNull())
        setTextCursor(found);
    return !found.isNull();
}

bool JsonEditor::event(QEvent *event)
{
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent *>(event)->matches(QKeySequence::Find)) {
        event->accept(); // otherwise the page's filter bar would take the shortcut
        return true;
    }
    const bool isHandled = QPlainTextEdit::event(event);
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange || event->type() == QEvent::Show)
        placeGutter();
    if (event->type() == QEvent::PaletteChange)
        markLine(m_marked);
    return isHandled;
}

bool JsonEditor::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_gutter && event->type() == QEvent::Paint)
        paintGutter();
    if (watched == m_gutter && (event->type() == QEvent::MouseButtonPress || event->type() == QEvent::MouseButtonDblClick)) {
        toggleFoldAt(cursorForPosition({0, static_cast<QMouseEvent *>(event)->pos().y()}).block());
        return true;
    }
    return QPlainTextEdit::eventFilter(watched, event);
}

void JsonEditor::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Find))
        return Q_EMIT searchRequested();
    if (!event->text().isEmpty() && !event->modifiers().testFlag(Qt::ControlModifier) && event->key() != Qt::Key_Escape &&
        isFolded(textCursor().block()))
        toggleFold();
    const QString line = textCursor().block().text().left(textCursor().positionInBlock());
    QPlainTextEdit::keyPressEvent(event);
    if (event->matches(QKeySequence::InsertParagraphSeparator) && !isReadOnly())
        insertPlainText(QString(std::ranges::find_if(line, [](QChar each) { return each != u' '; }) - line.begin(), u' '));
}

void JsonEditor::insertFromMimeData(const QMimeData *source)
{
    const QTextCursor replaced = textCursor();
    if (source->text().size() + document()->characterCount() - (replaced.selectionEnd() - replaced.selectionStart()) > maxTextLength)
        return Q_EMIT tooLong();
    QPlainTextEdit::insertFromMimeData(source);
}

void JsonEditor::placeGutter()
{
    const int wide = 36 + fontMetrics().horizontalAdvance(QString::number(std::max(100, blockCount())));
    if (viewportMargins().left() != wide)
        setViewportMargins(wide, 0, 0, 0);
    m_gutter->setGeometry(QRect(contentsRect().topLeft(), QSize(wide, contentsRect().height())));
}

void JsonEditor::forEachSeenLine(const std::function<void(const QTextBlock &, const QRectF &)> &visit) const
{
    QTextBlock block = firstVisibleBlock();
    QRectF line = blockBoundingGeometry(block).translated(contentOffset());
    for (; block.isValid() && line.top() <= viewport()->height(); block = block.next()) {
        if (!block.isVisible())
            continue;
        line.setHeight(blockBoundingRect(block).height());
        visit(block, line);
        line.moveTop(line.bottom());
    }
}

void JsonEditor::paintEvent(QPaintEvent *event)
{
    QPlainTextEdit::paintEvent(event);
    QPainter painter(viewport());
    painter.setPen(colour(palette(), u"text3"_s));
    forEachSeenLine([&](const QTextBlock &block, const QRectF &line) {
        if (isFolded(block))
            painter.drawText(line.adjusted(fontMetrics().horizontalAdvance(block.text() + u"  "_s), 0, 0, 0),
                             Qt::TextDontClip | Qt::TextSingleLine, u"… "_s + foldLabelOf(block));
    });
}

void JsonEditor::paintGutter()
{
    QPainter painter(m_gutter);
    painter.fillRect(m_gutter->rect(), colour(palette(), u"sunken"_s));
    painter.setFont(font());
    const QIcon closed = icon(u"chevron-right"_s), open = icon(u"chevron-down"_s);
    forEachSeenLine([&](const QTextBlock &block, const QRectF &line) {
        const int middle = static_cast<int>(line.top()) + fontMetrics().height() / 2;
        if (block.blockNumber() + 1 == m_marked)
            drawState(painter, QRectF(3, middle - 6, 12, 12), State::Down, palette());
        if (isFolded(block) || canFold(block))
            (isFolded(block) ? closed : open).paint(&painter, QRect(m_gutter->width() - 14, middle - 6, 12, 12));
        painter.setPen(colour(palette(), u"text3"_s));
        painter.drawText(QRectF(0, line.top(), m_gutter->width() - 17, line.height()), Qt::AlignRight,
                         QString::number(block.blockNumber() + 1));
    });
}

} // namespace mdash::console

#include "moc_jsoneditor.cpp"

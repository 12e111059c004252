#pragma once

#include <QPlainTextEdit>

class QSyntaxHighlighter;

namespace mdash::console {

/// A JSON editor with syntax highlighting, line numbers, folding and one marked line. Tab moves the focus out of it.
class JsonEditor final : public QPlainTextEdit
{
    Q_OBJECT

public:
    /// In characters. A longer text would freeze the window.
    static constexpr qsizetype maxTextLength = 2 << 20;

    explicit JsonEditor(QWidget *parent);

    /// Creates a document that is suitable for edit().
    [[nodiscard]] static QTextDocument *createDocument(const QString &text, QObject *owner);
    /// Null makes the editor empty and read-only.
    void edit(QTextDocument *text);
    /// @p line is 1-based. 0 removes the mark.
    void markLine(int line);
    [[nodiscard]] int markedLine() const { return m_marked; }
    void goToLine(int line);
    void goToPosition(qsizetype position);
    /// Folds or unfolds the object or array at the cursor.
    void toggleFold();
    /// Unfolds everything. If nothing is folded, folds the blocks that start at @p positions.
    void toggleFolds(const std::vector<qsizetype> &positions);
    /// Selects the next or previous match, wrapping around. Returns false if there is no match.
    bool findText(const QString &words, bool isBackwards);

Q_SIGNALS:
    void searchRequested();
    void tooLong();

protected:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void insertFromMimeData(const QMimeData *source) override;

private:
    void toggleFoldAt(const QTextBlock &head);
    void showFolds();
    /// Calls @p visit for each visible line with its rectangle in viewport coordinates.
    void forEachSeenLine(const std::function<void(const QTextBlock &, const QRectF &)> &visit) const;
    void placeGutter();
    void paintGutter();

    QWidget *m_gutter;
    QTextDocument *m_nothing;
    QSyntaxHighlighter *m_colours;
    int m_marked = 0;
};

} // namespace mdash::console

#pragma once

#include <QPlainTextEdit>

class QSyntaxHighlighter;

namespace mdash::console {

/// JSON in colours, with line numbers, folds and a mark at one line. Tab leaves it.
class JsonEditor final : public QPlainTextEdit
{
    Q_OBJECT

public:
    /// Characters; more would stall the window.
    static constexpr qsizetype longestText = 2 << 20;

    explicit JsonEditor(QWidget *parent);

    /// One that edit() takes.
    [[nodiscard]] static QTextDocument *makeDocument(const QString &text, QObject *owner);
    /// Null: nothing, and nothing can be typed.
    void edit(QTextDocument *text);
    /// From 1; 0: none.
    void markLine(int line);
    [[nodiscard]] int markedLine() const { return m_marked; }
    void goToLine(int line);
    void goToPosition(qsizetype position);
    /// Folds the object or list at the cursor, or unfolds it.
    void toggleFold();
    /// Unfolds all; if nothing is folded, folds what begins at @p positions.
    void toggleFolds(const std::vector<qsizetype> &positions);
    /// Selects the next or the previous place, going round. False if there is none.
    bool seek(const QString &words, bool isBackwards);

Q_SIGNALS:
    void searchWanted();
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
    /// With the rectangle of each in the viewport.
    void forEachSeenLine(const std::function<void(const QTextBlock &, const QRectF &)> &visit) const;
    void placeGutter();
    void paintGutter();

    QWidget *m_gutter;
    QTextDocument *m_nothing;
    QSyntaxHighlighter *m_colours;
    int m_marked = 0;
};

} // namespace mdash::console

#pragma once

#include <QSyntaxHighlighter>

namespace mdash::console {

/// Colours the values of a JSON document in the theme of an editor, which owns it.
class JsonColours final : public QSyntaxHighlighter
{
public:
    explicit JsonColours(QWidget *editor, QTextDocument *document = nullptr);

protected:
    void highlightBlock(const QString &line) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    const QWidget &m_editor;
};

} // namespace mdash::console

#include "widgets/jsoncolours.h"

#include "widgets/colours.h"

#include <QEvent>
#include <QRegularExpression>
#include <QWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

JsonColours::JsonColours(QWidget *editor, QTextDocument *document) : QSyntaxHighlighter(editor), m_editor(*editor)
{
    setDocument(document);
    editor->installEventFilter(this);
}

void JsonColours::highlightBlock(const QString &line)
{
    static const QRegularExpression token(uR"(("(?:[^"\\]++|\\.)*+")(\s*:)?|[-\w.+]+)"_s);
    for (const QRegularExpressionMatch &found : token.globalMatch(line.left(1'000))) {
        const QString textColour = found.capturedLength(1) > 0 ? u"codeString"_s : u"codeNumber"_s;
        if (found.capturedLength(2) == 0)
            setFormat(static_cast<int>(found.capturedStart()), static_cast<int>(found.capturedLength()),
                      colour(m_editor.palette(), textColour));
    }
}

bool JsonColours::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::PaletteChange)
        rehighlight();
    return false;
}

} // namespace mdash::console

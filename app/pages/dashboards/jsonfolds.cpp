#include "pages/dashboards/jsonfolds.h"

#include "pages/dashboards/jsonoutline.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct FoldLabel final : QTextBlockUserData
{
    QString text;
    int depth = 3; // a schema v2 panel has its title at depth 2
};

void relayout(QTextDocument &text, const QTextBlock &first, const QTextBlock &after)
{
    text.markContentsDirty(first.position(), (after.isValid() ? after.position() : text.characterCount()) - first.position());
}

} // namespace

bool isFolded(const QTextBlock &line)
{
    return line.isVisible() && line.next().isValid() && !line.next().isVisible();
}

bool canFold(const QTextBlock &line)
{
    const QString text = line.text().trimmed();
    return text.endsWith(u'{') || text.endsWith(u'[');
}

QTextBlock foldHeadOf(const QTextBlock &line)
{
    if (canFold(line))
        return line;
    int open = 0;
    QTextBlock above = line.previous();
    while (above.isValid() && (open += bracketsOpenedBy(above.text())) <= 0)
        above = above.previous();
    return above;
}

QString foldLabelOf(const QTextBlock &head)
{
    const auto *label = dynamic_cast<const FoldLabel *>(head.userData());
    return label ? label->text : QString();
}

void fold(QTextDocument &text, QTextBlock head)
{
    static const QRegularExpression naming(uR"re(^\s*"(?:title|name|refId)":\s*"(.{0,80})")re"_s);
    if (!canFold(head))
        return;
    auto *label = new FoldLabel;
    head.setUserData(label);
    const bool isObject = head.text().trimmed().endsWith(u'{');
    QTextBlock line = head.next();
    for (int depth = 1; line.next().isValid(); line = line.next()) {
        const QString words = line.text();
        depth += bracketsOpenedBy(words);
        if (depth <= 0)
            break;
        if (const auto found = isObject && depth < label->depth ? naming.match(words) : QRegularExpressionMatch(); found.hasMatch()) {
            label->text = found.captured(1);
            label->depth = depth;
        }
        line.setVisible(false);
    }
    relayout(text, head, line);
}

void unfold(QTextDocument &text, QTextBlock line)
{
    while (!line.isVisible() && line.previous().isValid())
        line = line.previous();
    const QTextBlock head = line;
    for (line = head.next(); line.isValid() && !line.isVisible(); line = line.next())
        line.setVisible(true);
    relayout(text, head, line);
}

bool unfoldAll(QTextDocument &text)
{
    bool hadFolds = false;
    for (QTextBlock line = text.begin(); line.isValid(); line = line.next()) {
        if (isFolded(line)) {
            unfold(text, line);
            hadFolds = true;
        }
    }
    return hadFolds;
}

} // namespace mdash::console

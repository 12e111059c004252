#include "platform/yaml/references.h"

#include "platform/config/expander.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

QRegularExpressionMatchIterator matchReferences(const QString &text)
{
    static const QRegularExpression reference(u"\\$\\$|\\$__[a-z]+\\{[^}]*\\}|\\$\\{[^}]*\\}|\\$[A-Za-z_][A-Za-z0-9_]*"_s);
    return reference.globalMatch(text);
}

} // namespace

QStringList referencesIn(const QString &text)
{
    QStringList references;
    for (const QRegularExpressionMatch &match : matchReferences(text))
        references.append(match.captured());
    references.removeDuplicates();
    return references;
}

Result<QString> withReferences(const QString &text, const QMap<QString, QString> &environment, ReferringText kind, QStringList *unset)
{
    QString result;
    qsizetype copied = 0;
    bool isInAction = false;
    for (auto matches = matchReferences(text); matches.hasNext();) {
        const auto match = matches.next();
        const QStringView before = QStringView(text).mid(copied, match.capturedStart() - copied);
        result += before;
        if (const qsizetype opened = before.lastIndexOf(u"{{"), closed = before.lastIndexOf(u"}}"); opened != closed)
            isInAction = kind == ReferringText::Template && opened > closed;
        copied = match.capturedEnd();
        const QString found = match.captured();
        if (found == "$$"_L1) {
            result += u'$';
        } else if (found.contains(u'{')) {
            const auto value = expandReferences(found, environment, unset);
            if (!value)
                return value;
            result += *value;
        } else {
            result += environment.value(found.mid(1), isInAction ? found : QString());
            if (unset && !isInAction && !environment.contains(found.mid(1)))
                unset->append(found.mid(1));
        }
    }
    return result.append(QStringView(text).mid(copied));
}

} // namespace mdash

#include "client/pageurl.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct PageUrlTexts
{
    Q_DECLARE_TR_FUNCTIONS(PageUrlTexts)
};

QString encodedPart(const QString &text)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(text));
}

QString decodedPart(const QString &text)
{
    return QUrl::fromPercentEncoding(text.toUtf8());
}

} // namespace

QString PageUrl::text() const
{
    QStringList query;
    if (!object.isEmpty())
        query.append(u"object="_s + encodedPart(object));
    if (!filter.isEmpty())
        query.append(u"filter="_s + encodedPart(filter));
    return u"mdash://%1/%2%3"_s.arg(encodedPart(profile), page, query.isEmpty() ? QString() : u'?' + query.join(u'&'));
}

bool isPageUrl(const QString &text)
{
    return text.trimmed().startsWith("mdash:"_L1, Qt::CaseInsensitive);
}

Result<PageUrl> parsePageUrl(const QString &text, const QStringList &pages)
{
    constexpr qsizetype maxLength = 4'000;
    // QUrl is not used, because a profile name need not be a valid host name.
    static const QRegularExpression form(uR"(^mdash://([^/?#]+)/?([^?#]*?)/?(?:\?([^#]*))?(?:#.*)?$)"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch parts = form.match(text.size() > maxLength ? QString() : text.trimmed());
    if (!parts.hasMatch())
        return fail(ErrorCode::InvalidInput,
                    PageUrlTexts::tr("\"%1\" is not a valid link. Expected one such as mdash://lab/users?object=ana.").arg(text.left(100)));
    PageUrl url{.profile = decodedPart(parts.captured(1)), .page = decodedPart(parts.captured(2))};
    if (!url.page.isEmpty() && !pages.contains(url.page))
        return fail(
            ErrorCode::InvalidInput,
            PageUrlTexts::tr("The link has the unknown page \"%1\". Expected one of %2.").arg(url.page.left(100), pages.join(u", "_s)));
    for (const QString &parameter : parts.captured(3).split(u'&')) {
        const QString name = parameter.section(u'=', 0, 0), value = decodedPart(parameter.section(u'=', 1));
        if (name == "object"_L1)
            url.object = value;
        else if (name == "filter"_L1)
            url.filter = value;
    }
    return url;
}

} // namespace mdash::console

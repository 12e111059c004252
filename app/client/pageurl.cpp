#include "client/pageaddress.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct PageAddresses
{
    Q_DECLARE_TR_FUNCTIONS(PageAddresses)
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

QString PageAddress::text() const
{
    QStringList query;
    if (!object.isEmpty())
        query.append(u"object="_s + encodedPart(object));
    if (!filter.isEmpty())
        query.append(u"filter="_s + encodedPart(filter));
    return u"mdash://%1/%2%3"_s.arg(encodedPart(profile), page, query.isEmpty() ? QString() : u'?' + query.join(u'&'));
}

bool isPageAddress(const QString &text)
{
    return text.trimmed().startsWith("mdash:"_L1, Qt::CaseInsensitive);
}

Result<PageAddress> parsePageAddress(const QString &text, const QStringList &pages)
{
    constexpr qsizetype longest = 4'000;
    // Not by QUrl: the name of a profile is no name of a host.
    static const QRegularExpression form(uR"(^mdash://([^/?#]+)/?([^?#]*?)/?(?:\?([^#]*))?(?:#.*)?$)"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch parts = form.match(text.size() > longest ? QString() : text.trimmed());
    if (!parts.hasMatch())
        return fail(ErrorCode::InvalidInput,
                    PageAddresses::tr("The address is \"%1\", expected one like mdash://lab/users?object=ana.").arg(text.left(100)));
    PageAddress address{.profile = decodedPart(parts.captured(1)), .page = decodedPart(parts.captured(2))};
    if (!address.page.isEmpty() && !pages.contains(address.page))
        return fail(
            ErrorCode::InvalidInput,
            PageAddresses::tr("The page of the address is \"%1\", expected one of %2.").arg(address.page.left(100), pages.join(u", "_s)));
    for (const QString &parameter : parts.captured(3).split(u'&')) {
        const QString name = parameter.section(u'=', 0, 0), value = decodedPart(parameter.section(u'=', 1));
        if (name == "object"_L1)
            address.object = value;
        else if (name == "filter"_L1)
            address.filter = value;
    }
    return address;
}

} // namespace mdash::console

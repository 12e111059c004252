#include "features/alerting/images/imagelinks.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::string ImageLinks::nameOf(const AlertImage &image) const
{
    QByteArray text =
        u"%1/%2/%3/%4/%5"_s.arg(image.orgId.value).arg(image.at).arg(image.panelId).arg(image.ruleUid, image.dashboardUid).toUtf8();
    if (!image.variables.isEmpty())
        text += '\n' + image.variables.toUtf8();
    return base64Url(text) + '.' + base64Url(m_key.sign(text)) + ".png";
}

std::optional<AlertImage> ImageLinks::imageNamed(const QString &name) const
{
    const QString lines = QString::fromUtf8(QByteArray::fromBase64(name.section(u'.', 0, 0).toUtf8(), QByteArray::Base64UrlEncoding));
    const QString text = lines.section(u'\n', 0, 0), variables = lines.section(u'\n', 1);
    const auto number = [&](int position) { return text.section(u'/', position, position).toLongLong(); };
    const AlertImage image{OrgId{number(0)}, number(1), number(2), text.section(u'/', 4), text.section(u'/', 3, 3), variables};
    return equalInConstantTime(nameOf(image), name.toUtf8()) ? std::optional(image) : std::nullopt;
}

} // namespace mdash

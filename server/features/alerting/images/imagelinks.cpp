#include "features/alerting/pictures/picturelinks.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::string PictureLinks::nameOf(const AlertPicture &picture) const
{
    const QByteArray text = u"%1/%2/%3/%4/%5"_s.arg(picture.orgId.value)
                                .arg(picture.at)
                                .arg(picture.panelId)
                                .arg(picture.ruleUid, picture.dashboardUid)
                                .toUtf8();
    return base64Url(text) + '.' + base64Url(m_key.sign(text)) + ".png";
}

std::optional<AlertPicture> PictureLinks::pictureNamed(const QString &name) const
{
    const QString text = QString::fromUtf8(QByteArray::fromBase64(name.section(u'.', 0, 0).toUtf8(), QByteArray::Base64UrlEncoding));
    const auto number = [&](int place) { return text.section(u'/', place, place).toLongLong(); };
    const AlertPicture picture{OrgId{number(0)}, number(1), number(2), text.section(u'/', 4), text.section(u'/', 3, 3)};
    return equalInConstantTime(nameOf(picture), name.toUtf8()) ? std::optional(picture) : std::nullopt;
}

} // namespace mdash
